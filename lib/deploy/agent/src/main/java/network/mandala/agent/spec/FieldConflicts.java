package network.mandala.agent.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.format.Formats;
import network.mandala.http.Json;

/** Fits a spec to the fields that a person chose, where the CRD's rules would refuse the two. */
public final class FieldConflicts {
  private static final JsonNode DEFAULTS =
      Json.PLAIN.valueToTree(Json.PLAIN.convertValue(Json.object(), AgentSpec.class));

  /** Each key must not exceed its value. */
  private static final Map<String, String> RANGES =
      Map.of(
          "resources.cpu", "resources.cpuLimit",
          "resources.memory", "resources.memoryLimit",
          "scaling.min", "scaling.max");

  private static final Map<String, List<String>> ALTERNATIVES =
      Map.of(
          "healthCheck.command", List.of("healthCheck.path", "healthCheck.port"),
          "healthCheck.path", List.of("healthCheck.command"),
          "healthCheck.port", List.of("healthCheck.command"),
          "frontend.image", List.of("frontend.directory"),
          "frontend.directory", List.of("frontend.image"));

  private FieldConflicts() {}

  /**
   * Moves the other end of a range, and removes a field's alternative, unless those are chosen too.
   *
   * @return the paths that it has changed
   */
  public static Set<String> resolve(ObjectNode spec, Set<String> chosen) {
    var changed = new TreeSet<String>();
    if (chosen.contains("schedule") || chosen.contains("storage")) {
      Stream.of("scaling.min", "scaling.max")
          .filter(path -> !chosen.contains(path) && SpecPath.get(spec, path).asInt() > 1)
          .forEach(changed::add);
      changed.forEach(path -> SpecPath.put(spec, path, IntNode.valueOf(1)));
    }
    RANGES.forEach(
        (low, high) -> {
          if (chosen.contains(low) != chosen.contains(high)
              && exceeds(valueOf(spec, low), valueOf(spec, high))) {
            var follower = chosen.contains(low) ? high : low;
            SpecPath.put(spec, follower, valueOf(spec, chosen.contains(low) ? low : high));
            changed.add(follower);
          }
        });
    for (var path : chosen) {
      for (var other : ALTERNATIVES.getOrDefault(path, List.of())) {
        if (!chosen.contains(other) && SpecPath.remove(spec, other)) {
          changed.add(other);
        }
      }
    }
    return changed;
  }

  /** Moves the planned end of each range whose other end a person gave. */
  static void fitPlannedRanges(ObjectNode spec, JsonNode given, JsonNode plan) {
    var chosen = new TreeSet<String>();
    RANGES.forEach(
        (low, high) -> {
          if (SpecPath.has(plan, low) || SpecPath.has(plan, high)) {
            Stream.of(low, high).filter(end -> SpecPath.has(given, end)).forEach(chosen::add);
          }
        });
    resolve(spec, chosen);
  }

  /**
   * Removes the sections that an agent of this kind cannot have.
   *
   * @return the reason for each
   */
  public static Map<String, String> removeInapplicable(ObjectNode spec) {
    var reasons = new TreeMap<String, String>();
    if (spec.has("schedule")) {
      Stream.of("healthCheck", "scaling.sleep")
          .forEach(path -> reasons.put(path, "an agent with a schedule answers no requests"));
    } else if (spec.has("ports") && spec.get("ports").isEmpty()) {
      reasons.put("scaling.sleep", "an agent without a port gets no request that could wake it");
      if (!SpecPath.has(spec, "healthCheck.port") && !SpecPath.has(spec, "healthCheck.command")) {
        reasons.put(
            "healthCheck", "without ports it needs healthCheck.port or healthCheck.command");
      }
    }
    if (SpecPath.has(spec, "source.image")) {
      reasons.put("build", "an agent that runs an image is not built");
    }
    reasons.keySet().removeIf(path -> !SpecPath.remove(spec, path));
    return reasons;
  }

  /** Compares numbers or quantities. False if either is missing or malformed. */
  public static boolean exceeds(JsonNode first, JsonNode second) {
    return Stream.of(first, second).allMatch(value -> value.asText().matches(Formats.QUANTITY))
        && Quantity.parse(first.asText()).compareTo(Quantity.parse(second.asText())) > 0;
  }

  private static JsonNode valueOf(JsonNode spec, String path) {
    return SpecPath.get(SpecPath.has(spec, path) ? spec : DEFAULTS, path);
  }
}
