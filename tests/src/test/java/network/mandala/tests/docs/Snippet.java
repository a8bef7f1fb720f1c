package network.mandala.tests.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A piece of a file. It prints with the file's name, so a failed test shows where to look. */
record Snippet(Path file, String text) {

  /** The first group of each match. */
  Stream<Snippet> find(String regex) {
    return Pattern.compile(regex)
        .matcher(text)
        .results()
        .map(match -> new Snippet(file, match.group(1)));
  }

  Snippet replace(String regex, String replacement) {
    return new Snippet(file, text.replaceAll(regex, replacement));
  }

  /** Passes the text to a program, which must exit with 0. */
  void assertAcceptedBy(String... command) throws IOException, InterruptedException {
    var process =
        new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    try (var input = process.getOutputStream()) {
      input.write(text.getBytes(UTF_8));
    }
    var errors = new String(process.getErrorStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as("%s%n%s", this, errors).isZero();
  }

  @Override
  public String toString() {
    return file + ": " + text.lines().findFirst().orElse("");
  }
}
