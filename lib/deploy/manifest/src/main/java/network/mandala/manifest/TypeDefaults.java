package network.mandala.manifest;

import java.util.LinkedHashMap;
import java.util.Map;

/** What OpenClaw and AGIdentity need, where their manifest says nothing. */
final class TypeDefaults {
  static final String OPENCLAW = "openclaw";
  static final String AGIDENTITY = "agidentity";

  private static final Map<String, Map<String, Object>> FIELDS =
      Map.of(
          OPENCLAW,
          Map.of(
              "models", Map.of(),
              "resources", Map.of("cpu", "200m", "memory", "1Gi", "memoryLimit", "2Gi"),
              "storage", Map.of("size", "2Gi"),
              "terminationGraceSeconds", 330),
          AGIDENTITY,
          Map.of(
              "models", Map.of(),
              "resources", Map.of("cpu", "100m", "memory", "256Mi", "memoryLimit", "1Gi")));
  private static final Map<String, String> NODE_VERSIONS = Map.of(OPENCLAW, "24", AGIDENTITY, "22");

  private TypeDefaults() {}

  /** Other programs may carry the name of a type too. They get nothing. */
  static void addTo(
      Map<String, Object> fields, Section section, Environment environment, SourceTree source) {
    var type = Dependencies.agentType(source).filter(found -> found.equals(fields.get("type")));
    if (type.isEmpty() || !"node".equals(fields.get("runtime"))) {
      return;
    }
    boolean hasModel =
        environment.names().stream()
            .anyMatch(name -> name.matches("(ANTHROPIC|OPENAI)_API_KEY|AGID_LLM_.*"));
    FIELDS
        .get(type.get())
        .forEach(
            (name, value) -> {
              if (!section.has(name) && !(hasModel && name.equals("models"))) {
                fields.put(name, value);
              }
            });
    var build =
        new LinkedHashMap<Object, Object>(Map.of("runtimeVersion", NODE_VERSIONS.get(type.get())));
    if (fields.get("build") instanceof Map<?, ?> given) {
      build.putAll(given);
    }
    fields.put("build", build);
  }
}
