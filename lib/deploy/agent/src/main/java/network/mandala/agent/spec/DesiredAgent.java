package network.mandala.agent.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.agent.volume.DataPart;

/**
 * What a push, an upload or a commit makes of an Agent. All three decide by {@link #of}.
 *
 * @param stated the fields that belong to the source from now on
 * @param spec all fields that the Agent is to have
 * @param ofOthers the fields that other writers keep
 * @param set the settings that remain
 * @param notes where the source asks in vain, and which settings end
 */
public record DesiredAgent(
    ObjectNode stated, ObjectNode spec, FieldSet ofOthers, SetFields set, List<String> notes) {

  /** Settings win over options, and options over the plan. Pure: it changes no argument. */
  public static DesiredAgent of(SourcePlan plan, AgentOptions options, DeployedAgent deployed) {
    var before = deployed.seenBy(plan.kind());
    var asked = withPlan(options.fields(), plan.fields());
    if (options.omittedData() == AgentOptions.OmittedData.STAYS) {
      keepDatabases(asked, before);
      keepVolume(asked, plan.fields().path("storage"), before);
    }
    keepSizes(asked, before);

    var stated = asked.deepCopy();
    keepBackups(stated, before);
    var set = before.set().without(options.overSettings());
    set.putInto(
        stated, section -> before.ofOthers().has(section) && !options.removed().contains(section));
    // The API server turns a map into null when its last entry goes, and then refuses that.
    Stream.of("env", "secretEnv").filter(map -> stated.path(map).isEmpty()).forEach(stated::remove);

    var spec = before.ofSource().apply(stated, before.spec(), before.ofOthers());
    options.removed().stream()
        .filter(path -> !SpecPath.has(stated, path))
        .forEach(path -> SpecPath.remove(spec, path));
    var notes =
        Stream.concat(
            notes(set, asked, stated).stream(), addedResources(options, before, spec).stream());
    return new DesiredAgent(
        stated, spec, before.ofOthers(), before.set().in(stated), notes.toList());
  }

  /** In earlier releases, one option hid all resources of the plan. */
  private static Optional<String> addedResources(
      AgentOptions options, DeployedAgent before, ObjectNode spec) {
    var given = options.fields().path("resources");
    var had = before.spec().path("resources");
    var added =
        spec.path("resources")
            .propertyStream()
            .filter(
                entry ->
                    !given.has(entry.getKey())
                        && !SpecPath.text(entry.getValue())
                            .equals(SpecPath.text(had.path(entry.getKey()))))
            .map(
                entry ->
                    "resources.%s=%s".formatted(entry.getKey(), SpecPath.text(entry.getValue())))
            .toList();
    return given.isEmpty() || had.isEmpty() || added.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "beside the resources that were given, it now gets %s from its source, which can change its price"
                .formatted(String.join(", ", added)));
  }

  private static ObjectNode withPlan(ObjectNode given, ObjectNode plan) {
    var fields = given.deepCopy();
    plan.deepCopy()
        .forEachEntry(
            (name, value) -> {
              if (SpecPath.SECTIONS.contains(name)
                  && fields.get(name) instanceof ObjectNode section) {
                value.forEachEntry(section::putIfAbsent);
              } else {
                fields.putIfAbsent(name, value);
              }
            });
    FieldConflicts.fitPlannedRanges(fields, given, plan);
    return fields;
  }

  private static void keepDatabases(ObjectNode asked, DeployedAgent before) {
    before
        .spec()
        .path("databases")
        .forEachEntry(
            (engine, database) -> {
              if (before.ofSource().has("databases." + engine)) {
                asked.withObjectProperty("databases").putIfAbsent(engine, database.deepCopy());
              }
            });
  }

  /** A volume only grows, and only gains folders. */
  private static void keepVolume(ObjectNode asked, JsonNode planned, DeployedAgent before) {
    if (before.spec().path("storage").deepCopy() instanceof ObjectNode storage
        && (before.ofSource().has("storage") || asked.has("storage"))) {
      var folders =
          Stream.of(storage, asked.path("storage"), planned)
              .flatMap(volume -> volume.path("folders").valueStream())
              .distinct()
              .toList();
      if (!folders.isEmpty()) {
        storage.putArray("folders").addAll(folders);
      }
      if (FieldConflicts.exceeds(asked.at("/storage/size"), storage.path("size"))) {
        storage.set("size", asked.at("/storage/size"));
      }
      asked.set("storage", storage);
    }
  }

  /**
   * The API server turns an object into null when an apply removes its last field, and then refuses
   * that. So a size that the source has stated is not removed. It could not shrink anyway.
   */
  private static void keepSizes(ObjectNode asked, DeployedAgent before) {
    Stream.of(DataPart.values())
        .filter(part -> part != DataPart.STORAGE)
        .flatMap(part -> Stream.of(part.path(), part.path() + ".backup"))
        .filter(path -> SpecPath.get(asked, path) instanceof ObjectNode part && part.isEmpty())
        .toList()
        .forEach(path -> keep(path + ".size", asked, before));
  }

  private static void keepBackups(ObjectNode stated, DeployedAgent before) {
    Stream.of(DataPart.values())
        .filter(part -> SpecPath.has(stated, part.path()))
        .forEach(part -> keep(part.path() + ".backup", stated, before));
  }

  private static void keep(String path, ObjectNode fields, DeployedAgent before) {
    if (!SpecPath.has(fields, path)
        && SpecPath.has(before.spec(), path)
        && before.ofSource().has(path)) {
      SpecPath.put(fields, path, SpecPath.get(before.spec(), path));
    }
  }

  private static List<String> notes(SetFields set, ObjectNode asked, ObjectNode stated) {
    var kept = set.in(stated);
    var notes = new ArrayList<>(kept.overruled(asked));
    var ended = set.paths().stream().filter(path -> !kept.paths().contains(path)).toList();
    if (!ended.isEmpty()) {
      notes.add("these settings no longer apply, and are removed: " + String.join(", ", ended));
    }
    return List.copyOf(notes);
  }
}
