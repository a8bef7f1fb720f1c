package network.mandala.tests.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.manifest.ManifestReader;
import network.mandala.manifest.SourceTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BlocksTest {

  private static final List<String> CHECKED = List.of("sh", "json", "yaml", "yaml external");
  private static final List<String> ILLUSTRATIONS = List.of("text", "js", "mermaid");

  private static final SourceTree ANY_SOURCE =
      new SourceTree() {
        @Override
        public boolean hasFile(String path) {
          return true;
        }

        @Override
        public boolean hasFolder(String path) {
          return true;
        }
      };

  static Stream<Snippet> json() {
    return Stream.concat(Manual.blocks("json"), Manual.files("examples/.*/agent-manifest\\.json"));
  }

  @Test
  void noBlockEscapesTheChecksByItsLanguage() {
    assertThat(Manual.blocks().flatMap(block -> block.find("\\A(.*)")))
        .isNotEmpty()
        .filteredOn(
            language ->
                !CHECKED.contains(language.text()) && !ILLUSTRATIONS.contains(language.text()))
        .isEmpty();
  }

  @ParameterizedTest
  @MethodSource("json")
  void jsonIsWellFormedAndManifestsAreAccepted(Snippet block) throws IOException {
    var json = new ObjectMapper().readTree(block.text());

    assertThat(json.isObject()).as("%s", block).isTrue();
    if (Stream.of("schema", "services").anyMatch(json::has) || json.path("agent").isObject()) {
      assertThat(ManifestReader.read(block.text().getBytes(UTF_8), ANY_SOURCE)).isNotNull();
    }
  }
}
