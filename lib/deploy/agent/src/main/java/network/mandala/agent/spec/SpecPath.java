package network.mandala.agent.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Reads and writes a field of an Agent's spec by its path, such as {@code scaling.targetCPU}. */
public final class SpecPath {
  /** Each entry of these sections is decided on its own. Any other field is decided whole. */
  static final Set<String> SECTIONS =
      Set.of(
          "source",
          "build",
          "env",
          "secretEnv",
          "databases",
          "resources",
          "scaling",
          "hostAliases");

  private static final List<String> MAPS = List.of("env.", "secretEnv.", "hostAliases.");

  private SpecPath() {}

  /**
   * A host name has dots of its own. So may a planned variable, until the API server refuses it.
   */
  public static List<String> steps(String path) {
    return List.of(path.split("\\.", MAPS.stream().anyMatch(path::startsWith) ? 2 : -1));
  }

  /** The paths of the objects around it, the outermost first. */
  public static List<String> parents(String path) {
    var steps = steps(path);
    return IntStream.range(1, steps.size())
        .mapToObj(end -> String.join(".", steps.subList(0, end)))
        .toList();
  }

  /** Whether it is the section, or a field in it. */
  public static boolean isWithin(String path, String section) {
    return path.equals(section) || parents(path).contains(section);
  }

  public static String pointer(String path) {
    return "/" + String.join("/", steps(path));
  }

  public static JsonNode get(JsonNode spec, String path) {
    var value = spec;
    for (var step : steps(path)) {
      value = value.path(step);
    }
    return value;
  }

  public static boolean has(JsonNode spec, String path) {
    return !get(spec, path).isMissingNode();
  }

  /** Creates the objects around it. */
  public static void put(ObjectNode spec, String path, JsonNode value) {
    var steps = steps(path);
    var holder = spec;
    for (var step : steps.subList(0, steps.size() - 1)) {
      holder = holder.withObjectProperty(step);
    }
    holder.set(steps.getLast(), value.deepCopy());
  }

  /** False if the spec lacks it. */
  public static boolean remove(ObjectNode spec, String path) {
    var parents = parents(path);
    return (parents.isEmpty() ? spec : get(spec, parents.getLast())) instanceof ObjectNode holder
        && holder.remove(steps(path).getLast()) != null;
  }

  /** A value as a person writes it after the equals sign. */
  public static String text(JsonNode value) {
    return value.isValueNode() ? value.asText() : value.toString();
  }
}
