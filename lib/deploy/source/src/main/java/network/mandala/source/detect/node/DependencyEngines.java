package network.mandala.source.detect.node;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.http.Json;
import network.mandala.plan.Found;

/** The versions of Node.js that a program's direct dependencies ask for. */
final class DependencyEngines {
  static final String LOCK_FILE = "package-lock.json";

  private DependencyEngines() {}

  /** Each range with the name of its package. None without a readable lock file of npm. */
  static List<Found<String>> of(Project project) {
    var locked =
        project
            .files()
            .text(LOCK_FILE)
            .map(DependencyEngines::packages)
            .orElse(MissingNode.getInstance());
    return Stream.concat(
            project.json().dependencies().stream(),
            project.json().developmentDependencies().stream())
        .map(
            name ->
                new Found<>(
                    locked.path("node_modules/" + name).path("engines").path("node").asText(),
                    name))
        .filter(range -> !range.value().isBlank())
        .toList();
  }

  private static JsonNode packages(String lock) {
    try {
      return Json.PLAIN.readTree(lock).path("packages");
    } catch (JsonProcessingException explainedByNpm) {
      return MissingNode.getInstance();
    }
  }
}
