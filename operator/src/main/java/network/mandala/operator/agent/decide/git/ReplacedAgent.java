package network.mandala.operator.agent.decide.git;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.agent.spec.DeployedAgent;
import network.mandala.agent.spec.FieldOrigins;
import network.mandala.agent.spec.MarkReader;
import network.mandala.agent.spec.PlannedFields;
import network.mandala.agent.spec.SetFields;
import network.mandala.agent.spec.SpecPath;
import network.mandala.agent.volume.DataPart;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.GitStatus;
import network.mandala.http.Json;
import network.mandala.operator.reconcile.Problem;

/**
 * {@code kubectl replace} drops the planned fields and their mark, but not the status. So the
 * status keeps the fields that hold or guard data, which the newest plan may not name, and the
 * digest of the plan for the rest. Pure.
 */
public final class ReplacedAgent {
  private static final List<String> OF_ACCESS =
      List.of("access", "visibility", "openPaths", "price");

  /** The key of the access that a person gave. It returns as theirs, so that no plan opens it. */
  private static final String GIVEN = "given";

  private ReplacedAgent() {}

  /** {@code status.git} with the lasting fields as they are now; null if there is none. */
  public static GitStatus status(Agent agent) {
    return git(agent)
        .map(
            git ->
                MarkReader.read(agent).hasPlannedFields() ? git.withLasting(lastingIn(agent)) : git)
        .orElse(null);
  }

  private static String lastingIn(Agent typed) {
    JsonNode agent = Json.PLAIN.valueToTree(typed);
    var fields = PlannedFields.OF_REPOSITORY.planned(agent).retain(DeployedAgent.LASTING);
    // With a setting in it, a part is no longer the plan's, but no applied file has it either.
    Stream.of(DataPart.values())
        .map(DataPart::path)
        .filter(SetFields.of(agent)::hasWithin)
        .forEach(path -> SpecPath.put(fields, path, SpecPath.get(agent.path("spec"), path)));
    var given = PlannedFields.OF_REPOSITORY.rest(agent).retain(OF_ACCESS);
    // A preview gets its access back from its parent.
    if (!given.isEmpty() && !Preview.is(typed)) {
      fields.set(GIVEN, given);
    }
    return fields.isEmpty() ? null : fields.toString();
  }

  /** Whether a replacement has dropped lasting fields that are not back yet. */
  static boolean lacksLastingFields(Agent agent) {
    return git(agent).map(GitStatus::lasting).isPresent()
        && !MarkReader.read(agent).hasPlannedFields();
  }

  /** Why nothing may be changed yet. It shows only if the cluster refuses to take them back. */
  public static Optional<Problem> problem(Agent agent) {
    return Optional.of(
            new Problem(
                AgentReason.INVALID_SPEC,
                "The Agent was replaced, and the cluster refuses its new spec together with the volume, databases and access in status.git.lasting, so what runs is untouched. Apply a spec that fits them, or one that names them itself."))
        .filter(_ -> lacksLastingFields(agent));
  }

  /** The Agent with these lasting fields back. What its new spec says of them wins. */
  public static ObjectNode withLasting(ObjectNode agent, String lasting) {
    try {
      var fields = Json.PLAIN.readValue(lasting, ObjectNode.class);
      var given = fields.remove(GIVEN);
      var restored = agent.deepCopy();
      if (OF_ACCESS.stream().anyMatch(PlannedFields.OF_REPOSITORY.rest(agent)::has)) {
        fields.remove(OF_ACCESS);
      } else if (given instanceof ObjectNode access) {
        restored.withObjectProperty("spec").setAll(access);
      }
      return PlannedFields.OF_REPOSITORY.apply(restored, fields);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("status.git.lasting is not JSON", e);
    }
  }

  /** A push that returns to a repository also leaves no artifact, but it keeps the mark. */
  static boolean lacksPlan(Agent agent) {
    return agent.getSpec().source().artifact() == null
        && !MarkReader.read(agent)
            .hashes(FieldOrigins.Source.REPOSITORY)
            .containsKey("source.artifact");
  }

  /**
   * The digest of the plan to write again. Empty if a variable that the plan was given is gone,
   * since only the planner knows whether the application may run without it.
   */
  public static Optional<String> droppedPlan(Agent agent) {
    return git(agent)
        .filter(_ -> lacksPlan(agent))
        .filter(git -> givenVariables(agent).containsAll(git.variables()))
        .map(GitStatus::plan);
  }

  private static Set<String> givenVariables(Agent agent) {
    return Set.copyOf(
        PlannedFields.variablesIn(PlannedFields.OF_REPOSITORY.rest(Json.PLAIN.valueToTree(agent))));
  }

  private static Optional<GitStatus> git(Agent agent) {
    return Optional.ofNullable(agent.getStatus())
        .filter(_ -> agent.getSpec().source().git() != null)
        .map(AgentStatus::git);
  }
}
