package network.mandala.cli.infer;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import network.mandala.http.Json;
import network.mandala.terminal.Failure;

/** The JSON files that the commands of the fed-ai network pass to each other. */
public final class JsonFiles {
  private static final int MAX_BYTES = 1 << 20;

  private JsonFiles() {}

  /** Fails unless the file holds a JSON object of at most 1 MiB. */
  public static JsonNode read(Path file) {
    try (var in = Files.newInputStream(file)) {
      var bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new Failure(file + " is larger than 1 MiB");
      }
      var json = Json.PLAIN.readTree(bytes);
      if (json == null || !json.isObject()) {
        throw new Failure(file + " is not a JSON object");
      }
      return json;
    } catch (JsonProcessingException e) {
      throw new Failure(file + " is not JSON", e);
    } catch (NoSuchFileException e) {
      throw new Failure("cannot read " + file + ": there is no such file", e);
    } catch (IOException e) {
      throw new Failure("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  public static void write(Path file, JsonNode json) {
    try {
      Files.writeString(file, json.toPrettyString() + "\n");
    } catch (IOException e) {
      throw new Failure(
          "cannot write " + file + ": does its folder exist, and may you write to it?", e);
    }
  }

  /** Fails now, rather than after a call that was paid for. Accepts null. */
  static void requireWritable(Path file) {
    if (file != null
        && (Files.isDirectory(file)
            || !Files.isWritable(Files.exists(file) ? file : file.toAbsolutePath().getParent()))) {
      throw new Failure(
          "cannot write " + file + ": does its folder exist, and may you write to it?");
    }
  }
}
