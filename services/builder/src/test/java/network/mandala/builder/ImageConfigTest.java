package network.mandala.builder;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mandala.http.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImageConfigTest {
  /** In the shape of Docker Hub's language images. */
  private static final String BASE =
      """
      {"architecture":"arm64","variant":"v8","os":"linux","created":"2026-03-01T10:00:00Z",
       "docker_version":"27.0.1",
       "config":{"Env":["PATH=/usr/bin","OPTIONS=a=b","NODE_ENV=development"],
         "Entrypoint":["docker-entrypoint.sh"],"Cmd":["node"],"WorkingDir":"/home",
         "Labels":{"maker":"somebody"}},
       "rootfs":{"type":"layers","diff_ids":["sha256:1"]},
       "history":[{"created_by":"ADD"},{"created_by":"CMD","empty_layer":true}]}
      """;

  @TempDir Path folder;

  @Test
  void aProgramReplacesHowTheBaseStartsAndKeepsTheRest() throws IOException {
    var content =
        new ImageContent(
            List.of(layer()),
            "/app",
            List.of("node", "index.js"),
            Map.of("NODE_ENV", "production"),
            List.of("/deps/bin"));

    var image = ImageConfig.of(json(BASE), content);

    assertThat((JsonNode) image)
        .isEqualTo(
            json(
                """
                {"created":"1970-01-01T00:00:00Z","architecture":"arm64","variant":"v8","os":"linux",
                 "config":{"Env":["PATH=/deps/bin:/usr/bin","OPTIONS=a=b","NODE_ENV=production"],
                   "Entrypoint":["node","index.js"],"WorkingDir":"/app","User":"65532:65532",
                   "Labels":{"maker":"somebody"}},
                 "rootfs":{"type":"layers","diff_ids":["sha256:1","%s"]},
                 "history":[{"created_by":"ADD"},{"created_by":"CMD","empty_layer":true},
                   {"created":"1970-01-01T00:00:00Z","created_by":"mandala-builder"}]}
                """
                    .formatted(layer().content().value())));
  }

  @Test
  void aLayerAloneStartsAsItsBaseDoes() throws IOException {
    var process = ImageConfig.of(json(BASE), ImageContent.of(layer())).path("config");

    assertThat(process)
        .isEqualTo(json(BASE).withObjectProperty("config").put("User", "65532:65532"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "\"config\":null,\"history\":null,",
        "\"config\":{\"Env\":null,\"Cmd\":null},"
      })
  void aBareBaseGetsTheUsualPathAndAHistory(String members) throws IOException {
    var base = json("{" + members + "\"rootfs\":{\"diff_ids\":[\"sha256:1\"]}}");
    var content = new ImageContent(List.of(layer()), "", List.of(), Map.of(), List.of("/deps/bin"));

    var image = ImageConfig.of(base, content);

    assertThat(image.at("/config/Env/0").asText()).startsWith("PATH=/deps/bin:/usr/local/sbin:");
    assertThat(image.path("history")).hasSize(2);
  }

  private TarLayer layer() throws IOException {
    return TarLayer.write(folder.resolve("layer.tar.gz"), List.of(), List.of("/data"));
  }

  private static ObjectNode json(String text) throws IOException {
    return (ObjectNode) Json.PLAIN.readTree(text);
  }
}
