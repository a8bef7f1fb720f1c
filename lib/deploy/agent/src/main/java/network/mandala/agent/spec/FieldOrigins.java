package network.mandala.agent.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The record of who gave each field of an Agent, as {@link SpecPath}s without values. Every writer
 * reads it from {@code StoredOrigins}, changes it with the methods here, and stores it together
 * with the spec.
 *
 * @param version of this form; a record of another version is ignored
 * @param settings what {@code agent set} gave, also if somebody has removed the field since
 * @param options what a person gave with a push or {@code env set}, and later pushes repeat
 * @param plan what the last push took from its source, and the next one decides again
 * @param leftToPlan what the next push also decides again, although no push owns a value of it
 * @param byOperator the hash of each value that the operator wrote, by where it came from
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record FieldOrigins(
    int version,
    Set<String> settings,
    Set<String> options,
    Set<String> plan,
    Set<String> leftToPlan,
    Set<Fact> lastPush,
    Map<Source, Map<String, String>> byOperator) {
  static final int VERSION = 1;

  /** The origins of an Agent that does not exist yet. */
  public static final FieldOrigins NONE =
      new FieldOrigins(VERSION, Set.of(), Set.of(), Set.of(), Set.of(), Set.of(), Map.of());

  /** Besides variables, only these can be options. A push decides any other field anew. */
  private static final Set<String> REPEATED =
      Set.of(
          "access",
          "build.builder",
          "build.command",
          "build.entry",
          "build.runtimeVersion",
          "command",
          "egress",
          "envFrom",
          "models",
          "openPaths",
          "ports",
          "price",
          "resources.memory",
          "resources.memoryLimit",
          "scaling.sessionAffinity",
          "schedule",
          "source.git");

  /** In place of a hash, it marks a section in which {@code agent set} has edited a field. */
  static final String EDITED = "*";

  /** Where the operator takes fields from. */
  public enum Source {
    /** The agent's own repository. */
    @JsonProperty("repository")
    REPOSITORY,
    /** The agent that it is a service or a preview of. */
    @JsonProperty("parent")
    PARENT
  }

  /** What later pushes need to know about the last one. */
  public enum Fact {
    /** Its plan was detected from files, and not read from a manifest. */
    @JsonProperty("detected")
    DETECTED,
    /** It ran an image on ports that a person chose, and not on those that the image declares. */
    @JsonProperty("imagePortsGiven")
    IMAGE_PORTS_GIVEN
  }

  public FieldOrigins {
    settings = sorted(settings);
    options = sorted(options);
    plan = sorted(plan);
    leftToPlan = sorted(leftToPlan);
    lastPush = sorted(lastPush);
    var hashes = new TreeMap<Source, Map<String, String>>();
    Optional.ofNullable(byOperator)
        .orElseGet(Map::of)
        .forEach((from, all) -> hashes.put(from, Collections.unmodifiableMap(new TreeMap<>(all))));
    byOperator = Collections.unmodifiableMap(hashes);
  }

  /** The stored form leaves out what is empty. */
  private static <T extends Comparable<T>> Set<T> sorted(@Nullable Set<T> all) {
    return all == null ? Set.of() : Collections.unmodifiableSet(new TreeSet<>(all));
  }

  /** The names of the open and secret variables that the next push may drop unasked. */
  public Set<String> plannedVariables() {
    return replanned().stream()
        .filter(path -> path.startsWith("env."))
        .map(path -> SpecPath.steps(path).getLast())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The paths that could be options, but are the plan's. All variables count as open ones. */
  Set<String> replanned() {
    return Stream.concat(plan.stream(), leftToPlan.stream())
        .filter(FieldOrigins::canBeOption)
        .map(FieldOrigins::asOpen)
        .collect(Collectors.toSet());
  }

  /** Empty if the operator has written nothing from there. */
  public Map<String, String> hashes(Source from) {
    return byOperator.getOrDefault(from, Map.of());
  }

  /**
   * Begins the origins after a push, which {@link #withPushed} completes.
   *
   * @param replanned the paths that could be options, but for which nobody gave one
   */
  public FieldOrigins ofNextPush(Set<String> replanned, Set<Fact> facts) {
    return new FieldOrigins(VERSION, settings, Set.of(), Set.of(), replanned, facts, byOperator);
  }

  /** The origins once pushes own exactly these paths. */
  public FieldOrigins withPushed(Set<String> pushed) {
    return divide(pushed, replanned());
  }

  /** The origins once a person has given these variables, which then win over the plan's. */
  public FieldOrigins withGivenVariables(Collection<String> names) {
    var replanned = new TreeSet<>(replanned());
    names.forEach(name -> replanned.remove("env." + name));
    return divide(pushed(), replanned);
  }

  private FieldOrigins divide(Set<String> pushed, Set<String> replanned) {
    var given = new TreeSet<String>();
    var planned = new TreeSet<String>();
    var left = new TreeSet<>(replanned);
    for (var path : pushed) {
      (canBeOption(path) && !replanned.contains(asOpen(path)) ? given : planned).add(path);
      left.remove(asOpen(path));
    }
    return new FieldOrigins(VERSION, settings, given, planned, left, lastPush, byOperator);
  }

  public FieldOrigins withSettings(Set<String> paths) {
    return new FieldOrigins(VERSION, paths, options, plan, leftToPlan, lastPush, byOperator);
  }

  /** The origins once {@code agent set} has changed the values at these paths. */
  public FieldOrigins withEdits(List<String> changed) {
    var pushed = pushed();
    pushed.removeIf(path -> changed.stream().anyMatch(edit -> SpecPath.isWithin(path, edit)));
    var result = withPushed(pushed);
    for (var from : byOperator.keySet()) {
      // The section around an edited field stays planned.
      var hashes = new TreeMap<>(hashes(from));
      changed.stream()
          .flatMap(path -> SpecPath.parents(path).stream().limit(1))
          .forEach(section -> hashes.replace(section, EDITED));
      result = result.withHashes(from, hashes);
    }
    return result;
  }

  /** Null says that the operator has never written from there. */
  public FieldOrigins withHashes(Source from, @Nullable Map<String, String> hashes) {
    var all = new HashMap<>(byOperator);
    all.compute(from, (_, _) -> hashes);
    return new FieldOrigins(VERSION, settings, options, plan, leftToPlan, lastPush, all);
  }

  /** The paths that pushes own, in a new set. */
  public Set<String> pushed() {
    return Stream.concat(options.stream(), plan.stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static boolean canBeOption(String path) {
    return REPEATED.contains(path) || asOpen(path).startsWith("env.");
  }

  private static String asOpen(String path) {
    return path.startsWith("secretEnv.") ? "env" + path.substring("secretEnv".length()) : path;
  }
}
