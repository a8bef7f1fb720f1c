package network.mandala.cli.training;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import network.mandala.http.Json;

/** What the stand-ins answer. */
final class Samples {
  static final JsonNode ALL = read();

  private Samples() {}

  private static JsonNode read() {
    try (var in = Samples.class.getResourceAsStream("samples.json")) {
      return Json.PLAIN.readTree(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
