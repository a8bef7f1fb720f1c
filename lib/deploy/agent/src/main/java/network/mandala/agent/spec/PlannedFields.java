package network.mandala.agent.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.http.Json;
import network.mandala.identity.Sha256;

/**
 * The fields that the operator writes into a spec. {@link FieldOrigins} has the hash of each, so a
 * value that somebody else has set or changed is left alone. Pure.
 */
public enum PlannedFields {
  OF_REPOSITORY(FieldOrigins.Source.REPOSITORY),
  OF_PARENT(FieldOrigins.Source.PARENT);

  private static final int HASH_DIGITS = 8;
  private static final Map<String, JsonNode> DEFAULTS = withDefaults(Json.object());

  private final FieldOrigins.Source source;

  PlannedFields(FieldOrigins.Source source) {
    this.source = source;
  }

  /** The spec without these fields and without defaults. */
  public ObjectNode rest(JsonNode agent) {
    return read(agent).rest();
  }

  /** Only these fields of the spec. */
  public ObjectNode planned(JsonNode agent) {
    return spec(withDefaults(agent.path("spec")), read(agent).owned()::contains);
  }

  /** The names of the open and the secret variables of a spec. */
  public static List<String> variablesIn(JsonNode spec) {
    return Stream.of("env", "secretEnv")
        .flatMap(section -> spec.path(section).propertyStream())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The Agent with a new plan, as {@link DesiredAgent} decides it. */
  public ObjectNode apply(ObjectNode agent, ObjectNode plan) {
    var planned = withDefaults(plan);
    planned.keySet().retainAll(fields(plan).keySet());
    if (planned.containsKey("storage") && agent.path("spec").has("storage")) {
      // A default size is not a wish to grow.
      planned.put("storage", plan.get("storage"));
    }
    var before = read(agent);
    var replaceable = before.replaceable(planned.keySet());
    var given = new TreeSet<>(fields(before.rest()).keySet());
    given.removeAll(replaceable);

    var desired = decide(before.set(), planned, given, replaceable);

    DEFAULTS.forEach(
        (path, value) -> {
          if (replaceable.contains(path) && !SpecPath.has(desired.spec(), path)) {
            SpecPath.put(desired.spec(), path, value);
          }
        });
    var written =
        Stream.concat(
            replaceable.stream().filter(PlannedFields::holdsData),
            planned.keySet().stream().filter(path -> !given.contains(path)));
    var result = withSpec(agent, desired.spec(), written.toList(), before.set());
    if (!before.set().paths().isEmpty()) {
      MarkWriter.ofSettings(desired.set()).forEach(result.withObject("/metadata/annotations")::put);
    }
    return result;
  }

  /** What a person gave counts as the options of each commit, as it does for each push. */
  private static DesiredAgent decide(
      SetFields set, Map<String, JsonNode> planned, Set<String> given, Set<String> replaceable) {
    var values = fields(set.spec());
    // No commit changes a database that exists.
    var options = spec(values, path -> given.contains(path) || path.startsWith("databases."));
    Predicate<String> isOfSource = path -> given.contains(path) || replaceable.contains(path);
    var kind = SourcePlan.Kind.REPOSITORY;
    return DesiredAgent.of(
        new SourcePlan(kind, spec(planned, _ -> true)),
        new AgentOptions(options, List.of(), List.of(), AgentOptions.OmittedData.STAYS),
        new DeployedAgent(
            kind,
            set,
            FieldSet.of(spec(values, isOfSource)),
            FieldSet.NONE,
            FieldSet.of(spec(values, isOfSource.negate()))));
  }

  /**
   * A sentence for each setting and size that a plan asks for, and that its Agent has not taken.
   */
  public static List<String> ignored(JsonNode agent, JsonNode plan) {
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

  /** The Agent without those of the topmost fields that were written as these. */
  public ObjectNode without(ObjectNode agent, List<String> names) {
    var before = read(agent);
    var removed = names.stream().filter(before.owned()::contains).toList();
    if (removed.isEmpty()) {
      return agent;
    }
    var kept =
        Stream.concat(
            before.owned().stream().filter(path -> !removed.contains(path)),
            before.withSettings().stream());
    var spec = agent.withObjectProperty("spec").deepCopy().remove(removed);
    return withSpec(agent, spec, kept.toList(), before.set());
  }

  /** A copy of the Agent with this spec, and the mark that these paths of it are planned. */
  private ObjectNode withSpec(
      ObjectNode agent, ObjectNode spec, List<String> planned, SetFields set) {
    var hashes = new TreeMap<String, String>();
    withDefaults(spec)
        .forEach(
            (path, value) ->
                hashes.put(
                    path,
                    isSection(path, spec) && set.hasWithin(path)
                        ? FieldOrigins.EDITED
                        : hash(value)));
    hashes.keySet().retainAll(planned);
    var result = agent.deepCopy().<ObjectNode>set("spec", spec);
    MarkWriter.putHashes(result, source, hashes);
    return result;
  }

  /** Keeps these fields planned whose texts were rewritten since an earlier form of the spec. */
  public void followTexts(ObjectNode agent, JsonNode earlierSpec) {
    BinaryOperator<String> follow =
        (path, hash) -> {
          var earlier = SpecPath.get(earlierSpec, path);
          return earlier.isTextual() && hash(earlier).equals(hash)
              ? hash(SpecPath.get(agent.path("spec"), path))
              : hash;
        };
    editHashes(agent, hashes -> hashes.replaceAll(follow));
  }

  /** Marks these paths as another copy of the Agent does, from which their values came. */
  public void copyOrigins(List<String> paths, JsonNode from, ObjectNode to) {
    var copied = MarkReader.read(from).hashes(source);
    editHashes(
        to, hashes -> paths.forEach(path -> hashes.compute(path, (_, _) -> copied.get(path))));
  }

  private void editHashes(ObjectNode agent, Consumer<Map<String, String>> edit) {
    var before = MarkReader.read(agent).hashes(source);
    var hashes = new TreeMap<>(before);
    edit.accept(hashes);
    if (!hashes.equals(before)) {
      MarkWriter.putHashes(agent, source, hashes);
    }
  }

  private Ownership read(JsonNode agent) {
    var origins = MarkReader.read(agent);
    var set = SetFields.of(agent, origins);
    var hashes = origins.hashes(source);
    var withSettings =
        hashes.keySet().stream()
            .filter(path -> isSection(path, set.spec()) && set.hasWithin(path))
            .toList();
    var owned = new TreeSet<String>();
    withDefaults(set.spec())
        .forEach(
            (path, value) -> {
              boolean isAsWritten =
                  FieldOrigins.EDITED.equals(hashes.get(path))
                      ? !withSettings.contains(path)
                      : hash(value).equals(hashes.get(path));
              // A setting is the person's even if the plan has the same value.
              if (isAsWritten && (value.isObject() || !set.paths().contains(path))) {
                owned.add(path);
              }
            });
    return new Ownership(set, owned, withSettings);
  }

  /**
   * @param owned the fields that still have the value that the operator wrote
   * @param withSettings the planned sections in which something is set
   */
  private record Ownership(SetFields set, Set<String> owned, List<String> withSettings) {
    ObjectNode rest() {
      var values = withDefaults(set.spec());
      DEFAULTS.forEach(values::remove);
      return spec(values, Predicate.not(owned::contains));
    }

    /** The fields that a plan of these paths may change or remove. */
    Set<String> replaceable(Set<String> planned) {
      var ofPlan =
          planned.stream()
              .filter(
                  path ->
                      path.startsWith("source.")
                          || (path.equals("storage") && set.hasWithin(path)));
      // What was set in a planned section leaves its other fields to the plan.
      return Stream.of(owned.stream(), withSettings.stream(), ofPlan)
          .flatMap(paths -> paths)
          .collect(Collectors.toSet());
    }
  }

  /** Only a topmost object stays planned with a setting in it. A database does not. */
  private static boolean isSection(String path, JsonNode spec) {
    return spec.path(path).isObject();
  }

  private static boolean holdsData(String path) {
    return path.equals("storage") || path.startsWith("databases.");
  }

  private static String hash(JsonNode value) {
    return Sha256.hex(value.toString()).substring(0, HASH_DIGITS);
  }

  /** As the API server would store them. */
  private static Map<String, JsonNode> withDefaults(JsonNode spec) {
    return fields(
        Json.PLAIN.valueToTree(
            Json.PLAIN.convertValue(spec.isObject() ? spec : Json.object(), AgentSpec.class)));
  }

  private static Map<String, JsonNode> fields(JsonNode spec) {
    var fields = new TreeMap<String, JsonNode>();
    FieldSet.of(spec).paths().forEach(path -> fields.put(path, SpecPath.get(spec, path)));
    return fields;
  }

  private static ObjectNode spec(Map<String, JsonNode> fields, Predicate<String> isWanted) {
    var spec = Json.object();
    fields.forEach(
        (path, value) -> {
          if (isWanted.test(path)) {
            SpecPath.put(spec, path, value);
          }
        });
    return spec;
  }
}
