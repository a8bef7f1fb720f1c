package network.mandala.source.detect.node;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mandala.http.Json;
import network.mandala.http.JsonFault;
import network.mandala.plan.PlanRefused;
import network.mandala.source.SourceFiles;

/** What package.json says. A folder without one has an empty one. */
record PackageJson(JsonNode root) {
  static final String NAME = "package.json";

  static PackageJson read(SourceFiles files) {
    if (!files.has(NAME)) {
      return new PackageJson(JsonNodeFactory.instance.objectNode());
    }
    String text = files.text(NAME).orElse("");
    if (text.isBlank()) {
      throw PlanRefused.invalid("package.json is empty or no text.");
    }
    try {
      JsonNode root = Json.PLAIN.readTree(text);
      if (!root.isObject()) {
        throw PlanRefused.invalid("package.json has to be an object, in braces.");
      }
      return new PackageJson(root);
    } catch (JsonProcessingException broken) {
      throw PlanRefused.invalid(
          "package.json, line %d: %s.", broken.getLocation().getLineNr(), JsonFault.words(broken));
    }
  }

  /** The text of a field, by its path. */
  Optional<String> text(String... path) {
    JsonNode node = root;
    for (String name : path) {
      node = node.path(name);
    }
    return Optional.of(node.asText().strip()).filter(text -> !text.isEmpty());
  }

  Optional<String> script(String name) {
    return text("scripts", name);
  }

  Set<String> scripts() {
    return names("scripts");
  }

  /** What is installed for the program that runs. */
  Set<String> dependencies() {
    var all = new LinkedHashSet<>(names("dependencies"));
    all.addAll(names("optionalDependencies"));
    return all;
  }

  /** What is only installed for the build. */
  Set<String> developmentDependencies() {
    var only = new LinkedHashSet<>(names("devDependencies"));
    only.removeAll(dependencies());
    return only;
  }

  /** The range that is asked for of a package. */
  String version(String dependency) {
    return text("dependencies", dependency)
        .or(() -> text("devDependencies", dependency))
        .orElse("");
  }

  boolean dependsOn(String... anyOf) {
    return dependsOnAny(List.of(anyOf));
  }

  boolean dependsOnAny(Collection<String> names) {
    return names.stream()
        .anyMatch(
            name ->
                root.path("dependencies").has(name)
                    || root.path("devDependencies").has(name)
                    || root.path("optionalDependencies").has(name));
  }

  private Set<String> names(String field) {
    var names = new LinkedHashSet<String>();
    root.path(field).fieldNames().forEachRemaining(names::add);
    return names;
  }
}
