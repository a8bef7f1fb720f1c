package network.mandala.operator.agent.act;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import network.mandala.agent.spec.MarkReader;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.GitStatus;
import network.mandala.http.Json;
import network.mandala.operator.agent.decide.git.FetchResult;
import network.mandala.operator.agent.decide.git.GitFetch;
import network.mandala.operator.agent.decide.git.PlanChange;
import network.mandala.operator.agent.decide.git.ReplacedAgent;
import network.mandala.operator.agent.decide.observed.ObservedGit;
import network.mandala.operator.reconcile.StatusWriter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out a {@link PlanChange}, and keeps {@code status.git}. */
public record PlanWriter(KubernetesClient client) {
  private static final Logger log = LoggerFactory.getLogger(PlanWriter.class);
  private static final int MOST_NOTES = 100;

  /** Returns whether the Agent has changed, so that what was observed of it is outdated. */
  public boolean apply(
      PlanChange change, ObservedGit observed, Context<Agent> context, Instant now) {
    return switch (change) {
      case PlanChange.Fetched(var fetch, var result) -> {
        writeStatus(observed, finish(fetch, result, now), context);
        yield true;
      }
      case PlanChange.RestoreLasting(var fields) ->
          isAccepted(() -> restoreLasting(observed.agent(), fields));
      case PlanChange.RestorePlan(var fetch, var plan) -> {
        if (!isAccepted(() -> restorePlan(fetch, plan))) {
          writeStatus(observed, observed.status().git().withoutPlan(), context);
        }
        yield true;
      }
      case PlanChange.ForgetPlan() -> {
        writeStatus(observed, observed.status().git().withoutPlan(), context);
        yield true;
      }
    };
  }

  private GitStatus finish(GitFetch fetch, JsonNode result, Instant now) {
    var observed = fetch.observed();
    var last =
        Optional.ofNullable(observed.status().git())
            .orElse(new GitStatus(null, null, null, null, null));
    var ownNotes = new ArrayList<String>();
    var failure =
        result.has("agents")
            ? GitWriter.refusal(() -> ownNotes.addAll(writePlan(fetch, result)))
            : Optional.ofNullable(result.path("message").textValue());
    var notes =
        result.has("notes") || observed.status().git() == null
            ? Stream.concat(
                    ownNotes.stream(), result.path("notes").valueStream().map(JsonNode::asText))
                .limit(MOST_NOTES)
                .toList()
            : last.notes();
    return new GitStatus(
        fetch.hash(),
        now.truncatedTo(ChronoUnit.SECONDS).toString(),
        failure.orElse(null),
        notes,
        result.path("service").asText(fetch.service()),
        fetch.rulesAfter(result),
        result.has("agents") && failure.isEmpty()
            ? FetchResult.planIn(result).orElse(null)
            : last.plan(),
        last.lasting(),
        failure.isEmpty() ? fetch.givenVariables() : last.variables());
  }

  private List<String> writePlan(GitFetch fetch, JsonNode plan) {
    return new GitWriter(client).writePlan(fetch, plan, fetch.observed().children());
  }

  /** The cache may still show the Agent as it was replaced. */
  private void restoreLasting(Agent cached, String fields) {
    var writer = new GitWriter(client);
    writer
        .load(cached, cached.getMetadata().getName())
        .filter(agent -> agent.at("/spec/source").has("git"))
        .filter(agent -> !MarkReader.read(agent).hasPlannedFields())
        .ifPresent(agent -> writer.write(ReplacedAgent.withLasting(agent, fields), false));
  }

  private void restorePlan(GitFetch fetch, JsonNode plan) {
    if (ReplacedAgent.droppedPlan(client.resource(fetch.observed().agent()).require())
        .isPresent()) {
      writePlan(fetch, plan);
    }
  }

  private static boolean isAccepted(Runnable writes) {
    var refusal = GitWriter.refusal(writes);
    refusal.ifPresent(why -> log.warn("Cannot put back the plan of a replaced Agent: {}", why));
    return refusal.isEmpty();
  }

  private void writeStatus(ObservedGit observed, GitStatus git, Context<Agent> context) {
    var agent = client.resource(observed.agent()).require();
    ObjectNode status =
        Json.PLAIN.valueToTree(agent.getStatus() == null ? AgentStatus.empty() : agent.getStatus());
    status.putPOJO("git", git);
    new StatusWriter<AgentStatus, Agent>(Agent::new, UnaryOperator.identity())
        .writeAndRememberIfChanged(
            context, agent, Json.PLAIN.convertValue(status, AgentStatus.class));
  }
}
