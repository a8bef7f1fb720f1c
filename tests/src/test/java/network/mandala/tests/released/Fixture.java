package network.mandala.tests.released;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** The files that a released commit wrote, unpacked into a folder. */
record Fixture(Path folder) {
  /** The released commits, from the oldest to the newest. */
  static final List<String> RELEASES =
      List.of("45642b3", "4ab611b0", "aafff766", "d252304c", "b3620170");

  static final ObjectMapper JSON = new ObjectMapper();

  static Fixture unpack(String release, Path folder) throws IOException, InterruptedException {
    var archive = "src/test/resources/released/" + release + ".tar.gz";
    var tar =
        new ProcessBuilder("tar", "-xzf", archive, "-C", folder.toString())
            .redirectErrorStream(true)
            .start();
    var problems = tar.inputReader().readAllAsString();
    assertThat(tar.waitFor()).as(problems).isZero();
    var fixture = new Fixture(folder);
    fixture.replace("@FIXTURE@", folder.toString());
    return fixture;
  }

  static List<String> releasesSince(String first) {
    return RELEASES.subList(RELEASES.indexOf(first), RELEASES.size());
  }

  /** Replaces a text in every file. */
  void replace(String text, String replacement) throws IOException {
    try (var files = Files.walk(folder)) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        replace(file, text, replacement);
      }
    }
  }

  static void replace(Path file, String text, String replacement) throws IOException {
    var content = Files.readString(file, ISO_8859_1);
    if (content.contains(text)) {
      Files.writeString(file, content.replace(text, replacement), ISO_8859_1);
    }
  }

  Path path(String name) {
    return folder.resolve(name);
  }

  String text(String name) throws IOException {
    return Files.readString(path(name)).strip();
  }

  /** Returns the JSON documents of a file. */
  List<JsonNode> documents(String name) throws IOException {
    return parse(text(name));
  }

  static List<JsonNode> parse(String documents) throws IOException {
    try (var parser = JSON.createParser(documents)) {
      return JSON.readValues(parser, JsonNode.class).readAll();
    }
  }

  /** Returns when the fixture was written. */
  Instant time() throws IOException {
    return Instant.parse(text("time"));
  }
}
