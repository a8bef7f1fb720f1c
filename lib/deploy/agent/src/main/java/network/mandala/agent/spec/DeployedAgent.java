package network.mandala.agent.spec;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import java.util.List;
import java.util.function.Predicate;
import network.mandala.crds.agent.Agent;
import network.mandala.http.Json;
import org.jspecify.annotations.Nullable;

/**
 * An Agent before a push or commit, and whom the fields of its spec belong to.
 *
 * @param set also holds its spec, which is empty for a new agent
 * @param ofSource what earlier pushes or commits have stated, and the next one replaces
 * @param ofRepository what the operator has planned, if the next writer is a push
 * @param ofOthers what kubectl and other tools have written
 */
public record DeployedAgent(
    SourcePlan.Kind kind,
    SetFields set,
    FieldSet ofSource,
    FieldSet ofRepository,
    FieldSet ofOthers) {

  /**
   * These fields of a repository's plan outlast it, because they hold or guard the agent's data.
   */
  public static final List<String> LASTING =
      List.of(
          "storage", "databases", "generatedSecrets", "access", "visibility", "openPaths", "price");

  /** Null says that there is no agent yet. */
  public static DeployedAgent of(@Nullable Agent agent, FieldOrigins origins) {
    var set = SetFields.of(agent, origins);
    if (agent == null) {
      return new DeployedAgent(
          SourcePlan.Kind.FOLDER, set, FieldSet.NONE, FieldSet.NONE, FieldSet.NONE);
    }
    var owners = origins.owners();
    var source = agent.getSpec().source();
    // A repository's other services have only a commit of it.
    var kind =
        source.commit() != null && !agent.getMetadata().getOwnerReferences().isEmpty()
            ? SourcePlan.Kind.REPOSITORY
            : SourcePlan.Kind.of(Json.PLAIN.valueToTree(source));
    Predicate<ManagedFieldsEntry> isOfOperator =
        entry -> kind == SourcePlan.Kind.REPOSITORY && FieldOwners.isOfOperator(entry);
    return new DeployedAgent(
        kind,
        set,
        owners.pushed().at("spec"),
        owners.of(isOfOperator.and(entry -> !owners.isOfPush(entry))).at("spec"),
        owners.of(isOfOperator.or(owners::isOfPush).negate()).at("spec"));
  }

  public JsonNode spec() {
    return set.spec();
  }

  /**
   * The same Agent as a source of this kind finds it. The operator, a webhook or kubectl may own
   * parts of a source of another kind, and the API server would refuse the mixture.
   */
  DeployedAgent seenBy(SourcePlan.Kind next) {
    if (next == kind) {
      return new DeployedAgent(kind, set, ofSource, FieldSet.NONE, ofOthers.plus(ofRepository));
    }
    var outdated =
        next == SourcePlan.Kind.IMAGE ? List.of("source", "runtime", "build") : List.of("source");
    return new DeployedAgent(
        next,
        set,
        ofSource.plus(ofRepository.without(LASTING)).plus(FieldSet.of(spec()).only(outdated)),
        FieldSet.NONE,
        ofOthers.plus(ofRepository.only(LASTING)).without(outdated));
  }
}
