package network.mandala.operator.agent.decide.git;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Optional;
import network.mandala.http.Json;
import network.mandala.operator.agent.decide.observed.ObservedGit;
import network.mandala.operator.agent.decide.observed.PlanAnswer;

/** A write of an Agent's own planned fields, or of the status of its fetch. Pure. */
public sealed interface PlanChange {
  /** Writes the plan of a fetch that has ended, or its failure. */
  record Fetched(GitFetch fetch, JsonNode result) implements PlanChange {}

  /** Puts back what holds or guards the data of a replaced Agent. It needs no registry. */
  record RestoreLasting(String fields) implements PlanChange {}

  /** Puts back the rest of a replaced Agent's plan. */
  record RestorePlan(GitFetch fetch, JsonNode plan) implements PlanChange {}

  /** The registry has lost the plan of a replaced Agent, so a fetch must make it again. */
  record ForgetPlan() implements PlanChange {}

  static Optional<PlanChange> ofLastingFields(ObservedGit observed) {
    return ReplacedAgent.lacksLastingFields(observed.agent())
        ? Optional.of(new RestoreLasting(observed.status().git().lasting()))
        : Optional.empty();
  }

  /** Empty while no fetch has ended, and while a plan is still to be read. */
  static Optional<PlanChange> of(ObservedGit observed, Instant now) {
    var dropped = ReplacedAgent.droppedPlan(observed.agent());
    if (dropped.isPresent()) {
      return GitFetch.answer(observed, dropped.get())
          .map(
              answer ->
                  answer instanceof PlanAnswer.Loaded(_, var plan)
                      ? new RestorePlan(GitFetch.of(observed), inOwnRegistry(observed, plan))
                      : new ForgetPlan());
    }
    return GitFetch.due(observed, now)
        .flatMap(
            fetch ->
                fetch
                    .result()
                    .flatMap(result -> withPlan(observed, result))
                    .map(result -> new Fetched(fetch, result)));
  }

  /** The registry may have had another host when the plan was stored. */
  private static JsonNode inOwnRegistry(ObservedGit observed, JsonNode stored) {
    JsonNode plan = stored.deepCopy();
    for (var agent : plan.path("agents")) {
      if (agent.at("/spec/source") instanceof ObjectNode source && source.has("artifact")) {
        var artifact = source.get("artifact").asText();
        var digest = artifact.substring(artifact.lastIndexOf('@') + 1);
        source.put("artifact", GitFetch.repository(observed) + "@" + digest);
      }
    }
    return plan;
  }

  /** Earlier builders put the plan itself into their result. */
  private static Optional<JsonNode> withPlan(ObservedGit observed, JsonNode result) {
    var digest = FetchResult.planIn(result);
    if (digest.isEmpty()) {
      return Optional.of(result);
    }
    return GitFetch.answer(observed, digest.get())
        .map(
            answer ->
                answer instanceof PlanAnswer.Loaded(_, var plan)
                    ? plan.deepCopy().put(FetchResult.STORED_PLAN, digest.get())
                    : Json.object()
                        .put(
                            "message",
                            "The registry has lost the plan of this fetch. The next fetch stores it again; a push starts one at once."));
  }
}
