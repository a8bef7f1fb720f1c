package network.mandala.source.detect.compose.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import network.mandala.http.Json;
import network.mandala.plan.PlanRefused;

/**
 * The last step of loading: env files, defaults, implied dependencies, and whether each service,
 * config and secret that a service uses is defined. A volume needs no definition here.
 */
record Completion(
    ObjectNode project,
    Function<String, Optional<String>> values,
    EnvFiles envFiles,
    Consumer<Problem> problems) {
  private static final int MOST_VARIABLES = 2000;

  void complete() {
    var services = project.withObjectProperty("services");
    int written = services.valueStream().mapToInt(own -> own.path("environment").size()).sum();
    if (written > MOST_VARIABLES) {
      throw PlanRefused.invalid(
          "The Compose file has %d variables; the limit is %d.", written, MOST_VARIABLES);
    }
    services.forEachEntry((name, service) -> complete(name, (ObjectNode) service));
    for (var config : project.path("configs")) {
      if (config instanceof ObjectNode own && own.has("environment")) {
        values.apply(own.path("environment").asText()).ifPresent(text -> own.put("content", text));
      }
    }
  }

  private void complete(String name, ObjectNode service) {
    service.removeNulls();
    environment(service);
    labels(service);
    if (service.get("build") instanceof ObjectNode build) {
      inherit(build.path("args"), values);
      if (!build.has("dockerfile_inline")) {
        build.putIfAbsent("dockerfile", TextNode.valueOf("Dockerfile"));
      }
    }
    dependencies(service);
    service
        .path("depends_on")
        .forEachEntry(
            (other, how) -> {
              if (ComposeModel.isTrue(how.path("required"))) {
                requireDefined(name, "depends_on", "services", other);
              }
            });
    for (var kind : List.of("configs", "secrets")) {
      service
          .path(kind)
          .forEach(use -> requireDefined(name, kind, kind, use.path("source").asText()));
    }
  }

  /** A name without a value takes that of the project's variable. */
  static void inherit(JsonNode section, Function<String, Optional<String>> values) {
    for (var variable : section.properties()) {
      if (variable.getValue().isNull()) {
        values.apply(variable.getKey()).map(TextNode::valueOf).ifPresent(variable::setValue);
      }
    }
  }

  private void environment(ObjectNode service) {
    var own = service.path("environment");
    inherit(own, values);
    var fromFiles = new LinkedHashMap<String, String>();
    for (var file : service.path("env_file")) {
      envFiles.read(
          file,
          name -> values.apply(name).or(() -> Optional.ofNullable(own.path(name).textValue())),
          fromFiles);
    }
    fromFiles.forEach(
        (name, value) ->
            service.withObjectProperty("environment").putIfAbsent(name, TextNode.valueOf(value)));
  }

  private void labels(ObjectNode service) {
    var fromFiles = new LinkedHashMap<String, String>();
    for (var file : service.path("label_file")) {
      envFiles.read(Json.object().set("path", file), _ -> Optional.empty(), fromFiles);
    }
    fromFiles.forEach(
        (name, value) ->
            service.withObjectProperty("labels").putIfAbsent(name, TextNode.valueOf(value)));
  }

  private static void dependencies(ObjectNode service) {
    for (var link : service.path("links")) {
      service
          .withObjectProperty("depends_on")
          .putIfAbsent(
              link.asText().replaceFirst("(?s):.*", ""),
              Json.object().put("condition", "service_started").put("restart", "true"));
    }
    for (var how : service.path("depends_on")) {
      ((ObjectNode) how).putIfAbsent("required", TextNode.valueOf("true"));
    }
  }

  private void requireDefined(String service, String key, String section, String name) {
    if (!project.path(section).has(name)) {
      problems.accept(
          new Problem(
              service,
              key,
              "It names %s, which the file's %s lack. Add it there."
                  .formatted(ComposeKeys.shown(name), section)));
    }
  }
}
