package network.mandala.operator.agent.git;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.agent.spec.AgentOptions;
import network.mandala.agent.spec.DeployedAgent;
import network.mandala.agent.spec.DesiredAgent;
import network.mandala.agent.spec.FieldConflicts;
import network.mandala.agent.spec.FieldSet;
import network.mandala.agent.spec.PlannedEntries;
import network.mandala.agent.spec.SetFields;
import network.mandala.agent.spec.SourcePlan;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.operator.reconcile.Hashes;

/**
 * Fields that the operator writes into a spec. An annotation has the hash of each, so a value that
 * somebody else has set or changed is left alone.
 */
record PlannedFields(String annotation) {
  /** From the agent's own repository. */
  static final PlannedFields OF_REPOSITORY = new PlannedFields(ResourceAnnotations.GIT_FIELDS);

  /** From the agent that it is a service or a preview of. */
  static final PlannedFields OF_PARENT = new PlannedFields(ResourceAnnotations.PARENT_FIELDS);

  private static final Map<String, JsonNode> DEFAULTS = withDefaults(Json.object());

  /** The spec without these fields and without defaults. */
  ObjectNode rest(JsonNode agent) {
    var owned = owned(agent);
    var rest = Json.object();
    withDefaults(agent.path("spec"))
        .forEach(
            (path, value) -> {
              if (!owned.contains(path) && !value.equals(DEFAULTS.get(path))) {
                set(rest, path, value);
              }
            });
    return rest;
  }

  /** The names of the open and the secret variables of a spec. */
  static List<String> variablesIn(JsonNode spec) {
    return Stream.of("env", "secretEnv")
        .flatMap(section -> spec.path(section).propertyStream())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Only these fields of the spec. */
  ObjectNode planned(JsonNode agent) {
    var values = withDefaults(agent.path("spec"));
    var plan = Json.object();
    owned(agent).forEach(path -> set(plan, path, values.get(path)));
    return plan;
  }

  /** The Agent with a new plan, as {@link DesiredAgent} decides it. */
  ObjectNode apply(ObjectNode agent, ObjectNode plan) {
    var set = SetFields.of(agent);
    var planned = withDefaults(plan);
    planned.keySet().retainAll(fields(plan).keySet());
    var owned = owned(agent);
    // What was set in a planned section leaves its other fields to the plan.
    owned.addAll(withSettings(agent));
    if (planned.containsKey("storage") && agent.path("spec").has("storage")) {
      // A default size is not a wish to grow.
      planned.put("storage", plan.get("storage"));
      if (set.hasWithin("storage")) {
        owned.add("storage");
      }
    }
    planned.keySet().stream().filter(path -> path.startsWith("source/")).forEach(owned::add);
    var given = new TreeSet<>(fields(rest(agent)).keySet());
    given.removeAll(owned);

    var desired = decide(agent, planned, given, owned);

    var result = agent.deepCopy().<ObjectNode>set("spec", desired.spec());
    var written = fields(desired.spec()).keySet();
    owned.stream()
        .filter(path -> DEFAULTS.containsKey(path) && !written.contains(path))
        .forEach(path -> set(desired.spec(), path, DEFAULTS.get(path)));
    owned.removeIf(path -> !holdsData(path));
    planned.keySet().stream().filter(path -> !given.contains(path)).forEach(owned::add);
    owned.retainAll(withDefaults(desired.spec()).keySet());
    if (!set.paths().isEmpty()) {
      result
          .withObject("/metadata/annotations")
          .put(ResourceAnnotations.SET_FIELDS, desired.set().annotation());
    }
    return annotated(result, owned, set);
  }

  /** What a person gave counts as the options of each commit, as it does for each push. */
  private static DesiredAgent decide(
      JsonNode agent, Map<String, JsonNode> planned, Set<String> given, Set<String> owned) {
    var plan = Json.object();
    planned.forEach((path, value) -> set(plan, path, value));
    var options = Json.object();
    var ofSource = Json.object();
    var ofOthers = Json.object();
    fields(agent.path("spec"))
        .forEach(
            (path, value) -> {
              set(given.contains(path) || owned.contains(path) ? ofSource : ofOthers, path, value);
              // No commit changes a database that exists.
              if (given.contains(path) || path.startsWith("databases/")) {
                set(options, path, value);
              }
            });
    var kind = SourcePlan.Kind.REPOSITORY;
    return DesiredAgent.of(
        new SourcePlan(kind, plan),
        new AgentOptions(options, List.of(), List.of(), AgentOptions.OmittedData.STAYS),
        new DeployedAgent(
            kind,
            SetFields.of(agent),
            FieldSet.of(ofSource),
            FieldSet.NONE,
            FieldSet.of(ofOthers)));
  }

  /**
   * A sentence for each setting and size that a plan asks for, and that its Agent has not taken.
   */
  static List<String> ignored(JsonNode agent, JsonNode plan) {
    var set = SetFields.of(agent);
    var notes = new ArrayList<>(set.overruled(plan));
    var size = plan.at("/storage/size");
    if (!set.hasWithin("storage.size")
        && FieldConflicts.exceeds(size, agent.at("/spec/storage/size"))) {
      notes.add(
          "storage.size stays %s, as it was given by hand, although the source asks for %2$s: run 'mandala agent set %3$s storage.size=%2$s'"
              .formatted(agent.at("/spec/storage/size").asText(), size.asText(), set.agent()));
    }
    return notes;
  }

  /** The Agent without those of the fields that were written as these. */
  ObjectNode without(ObjectNode agent, List<String> paths) {
    var owned = owned(agent);
    if (paths.stream().noneMatch(owned::contains)) {
      return agent;
    }
    var result = agent.deepCopy();
    for (var path : paths) {
      if (owned.remove(path)) {
        set(result.withObjectProperty("spec"), path, DEFAULTS.get(path));
      }
    }
    owned.addAll(withSettings(agent));
    return annotated(result, owned, SetFields.of(agent));
  }

  private ObjectNode annotated(ObjectNode result, Set<String> owned, SetFields set) {
    var written = withDefaults(result.path("spec"));
    result
        .withObject("/metadata/annotations")
        .put(
            annotation,
            owned.stream()
                .map(
                    path ->
                        set.hasWithin(path) && written.get(path).isObject()
                            ? PlannedEntries.edited(path)
                            : entry(path, written.get(path)))
                .collect(Collectors.joining(" ")));
    return result;
  }

  private Set<String> entries(JsonNode agent) {
    return Set.copyOf(
        List.of(agent.at("/metadata/annotations").path(annotation).asText().split(" ")));
  }

  private Set<String> owned(JsonNode agent) {
    var entries = entries(agent);
    var withSettings = withSettings(agent);
    var owned = new TreeSet<String>();
    withDefaults(agent.path("spec"))
        .forEach(
            (path, value) -> {
              if (entries.contains(entry(path, value))
                  || (entries.contains(PlannedEntries.edited(path))
                      && !withSettings.contains(path))) {
                owned.add(path);
              }
            });
    // A setting is the person's even if the plan has the same value.
    var set = SetFields.of(agent);
    owned.removeIf(
        path ->
            set.paths().contains(path.replaceFirst("/", "."))
                && !agent.at("/spec/" + path).isObject());
    return owned;
  }

  /** The planned sections in which something is set. */
  private List<String> withSettings(JsonNode agent) {
    var set = SetFields.of(agent);
    return entries(agent).stream()
        .map(entry -> entry.replaceFirst("=.*", ""))
        .filter(path -> agent.path("spec").path(path).isObject() && set.hasWithin(path))
        .toList();
  }

  private static boolean holdsData(String path) {
    return path.equals("storage") || path.startsWith("databases/");
  }

  private static String entry(String path, JsonNode value) {
    return path + "=" + Hashes.hex(value.toString(), 8);
  }

  /** As the API server would store them. */
  private static Map<String, JsonNode> withDefaults(JsonNode spec) {
    return fields(
        Json.PLAIN.valueToTree(
            Json.PLAIN.convertValue(spec.isObject() ? spec : Json.object(), AgentSpec.class)));
  }

  private static Map<String, JsonNode> fields(JsonNode spec) {
    var fields = new TreeMap<String, JsonNode>();
    spec.forEachEntry(
        (name, value) -> {
          if (DesiredAgent.SECTIONS.contains(name)) {
            value.forEachEntry((key, entry) -> fields.put(name + "/" + key, entry));
          } else {
            fields.put(name, value);
          }
        });
    return fields;
  }

  /** Null removes it, and its section with its last entry. */
  private static void set(ObjectNode spec, String path, JsonNode value) {
    var parts = path.split("/", 2);
    var holder = parts.length == 1 ? spec : spec.withObjectProperty(parts[0]);
    if (value != null) {
      holder.set(parts[parts.length - 1], value);
    } else if (holder.without(parts[parts.length - 1]).isEmpty()) {
      spec.remove(parts[0]);
    }
  }
}
