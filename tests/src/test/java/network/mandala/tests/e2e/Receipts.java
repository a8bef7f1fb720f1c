package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;

/** What the ledger has charged a project for. */
final class Receipts {
  private Receipts() {}

  static List<JsonNode> bodies(TestProject project) {
    return mandala("ledger", "export", project.name())
        .ok()
        .lines()
        .filter(line -> !line.isBlank())
        .map(line -> read(line).path("body"))
        .toList();
  }

  /** Fails unless all of the project's receipts are valid. */
  static long countVerified(TestProject project) {
    return mandala("ledger", "verify", project.name(), "-o", "json")
        .json()
        .required("receipts")
        .asLong();
  }

  /** What was seen late has a receipt of its own, so a window may have several. */
  static List<String> itemsWithWindows(TestProject project) {
    return bodies(project).stream()
        .flatMap(
            body ->
                body.path("readings").findValuesAsText("item").stream()
                    .map(item -> item + " at " + body.path("windowStart").asText()))
        .toList();
  }

  private static JsonNode read(String json) {
    try {
      return new ObjectMapper().readTree(json);
    } catch (JsonProcessingException e) {
      throw new AssertionError(json, e);
    }
  }
}
