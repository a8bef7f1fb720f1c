package network.mandala.agent.spec;

import java.util.Map;
import java.util.Set;

/**
 * Says who gave each field of an Agent, as {@link SpecPath}s without values. It is derived from the
 * Agent's marks and never stored, so it also holds after kubectl or an older release has written.
 *
 * @param settings what {@code agent set} gave, also if somebody has removed the field since
 * @param plannedPaths what an option could give, but the last push left to its plan
 * @param plannedVariables the names of the open and secret variables from a manifest or a plan,
 *     which the next push may drop unasked
 * @param byOperator the hash of each value that the operator wrote, by where it came from
 * @param owners who wrote each field last; nobody, if the Agent was read without managedFields
 */
public record FieldOrigins(
    Set<String> settings,
    Set<String> plannedPaths,
    Set<String> plannedVariables,
    Set<Fact> lastPush,
    Map<Source, Map<String, String>> byOperator,
    FieldOwners owners) {
  /** In place of a hash, it marks a section in which {@code agent set} has edited a field. */
  static final String EDITED = "*";

  /** Where the operator takes fields from. */
  public enum Source {
    /** The agent's own repository. */
    REPOSITORY,
    /** The agent that it is a service or a preview of. */
    PARENT
  }

  /** What later pushes need to know about the last one. */
  public enum Fact {
    /** Its plan was detected from files, and not read from a manifest. */
    DETECTED,
    /** It ran an image on ports that a person chose, and not on those that the image declares. */
    IMAGE_PORTS_GIVEN
  }

  /**
   * The paths that pushes own and have not marked as planned. A push without a manifest repeats
   * those that an option can name. The marks do not say whether an option gave them: a manifest's
   * command is among them too, and so are the {@link #plannedVariables}.
   */
  public Set<String> repeatable() {
    var paths = owners.pushed().at("spec").paths();
    paths.removeAll(plannedPaths);
    return paths;
  }

  /** Whether the operator has ever written a plan of the agent's repository, even an empty one. */
  public boolean hasPlannedFields() {
    return byOperator.containsKey(Source.REPOSITORY);
  }

  /** The map is empty if the operator has written nothing from there. */
  public Map<String, String> hashes(Source from) {
    return byOperator.getOrDefault(from, Map.of());
  }
}
