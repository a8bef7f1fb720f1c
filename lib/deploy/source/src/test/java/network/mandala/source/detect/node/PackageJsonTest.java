package network.mandala.source.detect.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import network.mandala.plan.PlanRefused;
import network.mandala.source.testing.FilesOf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PackageJsonTest {
  /** A slash stands for a new line. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{/\"name\": \"shop\",/} | line 3: something is missing before '}', or a comma is too many.",
        "{/\"name\": } | line 2: something is missing before '}', or a comma is too many.",
        "{/\"name\": \"shop\"/\"main\": \"a.js\"} | line 3: a comma is missing before '\"'.",
        "{/name: \"shop\"} | line 2: a name in double quotes has to be here, not 'n'.",
        "{\"name\" \"shop\"} | line 1: a colon is missing before '\"'.",
        "{\"name\": shop} | line 1: 'shop' is no value.",
        "{/\"files\": [\"a.js\" | line 2: the text ends too early.",
        "{\"files\": [\"a.js\"} | line 1: ']' has to be here, not '}'.",
        "{\"name\": \"sh/op\"} | line 1: a text in quotes has to end in its line, and has no tabs.",
        "{\"path\": \"C:\\web\"} | line 1: \\w means nothing: a backslash is written twice.",
        "<<<<<<< HEAD/{} | line 1: a value cannot begin with '<'.",
        "{\"port\": 080} | line 1: Invalid numeric value: Leading zeroes not allowed.",
      })
  void saysWhereAJsonTextIsBrokenAndWhatIsWrong(String text, String message) {
    assertThatThrownBy(() -> PackageJson.read(FilesOf.of("package.json", text.replace('/', '\n'))))
        .isInstanceOf(PlanRefused.class)
        .hasMessage("package.json, " + message);
  }
}
