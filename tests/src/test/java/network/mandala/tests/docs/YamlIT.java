package network.mandala.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.Kubectl;
import network.mandala.crds.testing.Programs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A {@code yaml} block is a resource if it has an {@code apiVersion}, part of an Agent if it has
 * only a {@code spec}, and otherwise chart values.
 */
class YamlIT {

  @RegisterExtension static final ApiServer api = ApiServer.shared();

  private static final YAMLMapper YAML =
      YAMLMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  @TempDir static Path folder;

  static Stream<Snippet> blocks() {
    return Stream.concat(Manual.blocks("yaml"), Manual.files("examples/manifests/.*\\.yaml"));
  }

  static Stream<Snippet> external() {
    return Manual.blocks("yaml external");
  }

  @ParameterizedTest
  @MethodSource("blocks")
  void theApiServerOrTheChartAcceptsIt(Snippet block) throws IOException, InterruptedException {
    for (var document : documents(block)) {
      if (document.has("apiVersion")) {
        dryRun(document);
      } else if (document.has("spec")) {
        dryRun(resource("Agent", withSource(document)));
      } else {
        render(block, "--values=-");
      }
    }
  }

  @ParameterizedTest
  @MethodSource("external")
  void theConfigurationOfAnotherProgramIsWellFormed(Snippet block) throws IOException {
    assertThat(documents(block)).isNotEmpty();
  }

  @Test
  void theChartAcceptsValuesSetOnTheCommandLine() throws IOException, InterruptedException {
    var file = Files.writeString(folder.resolve("roots.pem"), "-----BEGIN CERTIFICATE-----");
    for (var setting :
        Manual.pages()
            .flatMap(page -> page.find("(--set(?:-string|-file)?[ =](?!KEY=VALUE)[^\\s`]+)"))
            .toList()) {
      render(
          setting,
          setting.text().replace(' ', '=').replaceAll("[\"']", "").replace("=FILE", "=" + file));
    }
  }

  private static List<ObjectNode> documents(Snippet block) throws IOException {
    try (var documents = YAML.readerFor(ObjectNode.class).<ObjectNode>readValues(block.text())) {
      return documents.readAll();
    }
  }

  private static ObjectNode withSource(ObjectNode agent) {
    var spec = agent.withObjectProperty("spec");
    var source =
        spec.has("runtime")
            ? Map.of("artifact", "demo/shop/source@sha256:" + "0".repeat(64))
            : Map.of("image", "example/shop:1");
    spec.putIfAbsent("source", YAML.valueToTree(source));
    return agent;
  }

  private static ObjectNode resource(String kind, ObjectNode fragment) {
    fragment.putObject("metadata").put("name", "example");
    return fragment.put("apiVersion", "mandala.network/v1alpha1").put("kind", kind);
  }

  /** With a generated name, because other tests on this server may use the documented one. */
  private void dryRun(ObjectNode resource) throws IOException {
    var metadata = resource.withObjectProperty("metadata").put("namespace", "default");
    if (metadata.has("name")) {
      metadata.put("generateName", metadata.remove("name").asText());
    }
    var file = Files.writeString(folder.resolve("resource.json"), resource.toString());

    assertThat(
            new Kubectl(api.kubeconfig())
                .run(
                    "create",
                    "--dry-run=server",
                    "--validate=strict",
                    "--cache-dir=" + folder,
                    "--filename=" + file))
        .contains("created (server dry run)");
  }

  private static void render(Snippet values, String option)
      throws IOException, InterruptedException {
    values.assertAcceptedBy(
        Programs.findOptional("helm").map(Path::toString).orElse("helm"),
        "template",
        "mandala",
        Manual.ROOT.resolve("charts/mandala").toString(),
        "--kube-version=1.34.3",
        "--set=domain=agents.example.com",
        option);
  }
}
