package network.mandala.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.terminal.Failure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Files as dotenv reads them. */
class EnvironmentFileTest {
  static Stream<Arguments> lines() {
    return Stream.of(
        Arguments.of("A=1", "1"),
        Arguments.of("  export A = two words ", "two words"),
        Arguments.of("A=", ""),
        Arguments.of("A=\"\"", ""),
        Arguments.of("A=a=b", "a=b"),
        Arguments.of("A=x # a comment", "x"),
        Arguments.of("A=pa#ss", "pa#ss"),
        Arguments.of("A='x # y'   # a comment", "x # y"),
        Arguments.of("A='$HOME \\n'", "$HOME \\n"),
        Arguments.of("A=\"one\\ntwo \\\"three\\\" \\d\"", "one\ntwo \"three\" \\d"),
        Arguments.of("A=\"first\nB=2\nthird\"", "first\nB=2\nthird"),
        Arguments.of("A=`it's \"so\"`", "it's \"so\""),
        Arguments.of("A=\"not closed", "\"not closed"),
        Arguments.of("A=\"x\" and more", "\"x\" and more"),
        Arguments.of("A={\"soup\": 3.5}", "{\"soup\": 3.5}"),
        Arguments.of("\uFEFFA=1\r", "1"),
        Arguments.of("# a comment\n\nA=1\n", "1"));
  }

  @ParameterizedTest
  @MethodSource("lines")
  void readsAValueAsItIsMeant(String text, String value) {
    assertThat(EnvironmentFile.parse(text, "file")).isEqualTo(Map.of("A", value));
  }

  @Test
  void readsWhatFollowsAValueOfSeveralLines() {
    assertThat(EnvironmentFile.parse("A='1\n2'\r\nB=3\r\n", "file"))
        .isEqualTo(Map.of("A", "1\n2", "B", "3"));
  }

  @Test
  void readsWhatWindowsSaves(@TempDir Path folder) throws IOException {
    var file =
        Files.write(folder.resolve("a"), "\uFEFFA=é\r\n".getBytes(StandardCharsets.UTF_16LE));

    assertThat(EnvironmentFile.read(file)).isEqualTo(Map.of("A", "é"));
  }

  @Test
  void saysWhichLineIsWrongAndNotWhatIsInIt() {
    assertThatThrownBy(() -> EnvironmentFile.parse("A='1\n2'\nhunter2", "my.env"))
        .isInstanceOf(Failure.class)
        .hasMessageContaining("line 3 of my.env")
        .hasMessageNotContaining("hunter2");
  }

  /** It must not take long either. */
  @Test
  void readsALargeFile() {
    var value = "x".repeat(100_000);

    var escaped = "\\n".repeat(100_000);

    assertThat(
            EnvironmentFile.parse(
                "A=\"" + value + escaped + "\"\nB='" + value + "'\nC=" + value, "file"))
        .isEqualTo(Map.of("A", value + "\n".repeat(100_000), "B", value, "C", value));
  }
}
