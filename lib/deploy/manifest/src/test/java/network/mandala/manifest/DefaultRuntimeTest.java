package network.mandala.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultRuntimeTest {
  @ParameterizedTest(name = "{0} with {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          requirements.txt Procfile       | {}                      | python
          go.mod main.go                  | {}                      | go
          package.json requirements.txt   | {}                      | node
          index.js main.py                | {}                      | node
          README.md                       | {}                      | node
          bot.mjs requirements.txt        | {"entry": "bot.mjs"}    | node
          requirements.txt                | {"runtime": "node"}     | node
          package.json api/pyproject.toml | {"buildContext": "api"} | python
          """)
  void withoutARuntimeOnlyAFolderOfAnotherLanguageIsNotNode(
      String files, String agent, String runtime) {
    var json = "{\"schema\": \"mandala-agent\", \"agent\": %s}".formatted(agent);

    var manifest = ManifestReader.read(json.getBytes(UTF_8), new Tree(Set.of(files.split(" "))));

    assertThat(manifest.services().getFirst().fields()).containsEntry("runtime", runtime);
  }
}
