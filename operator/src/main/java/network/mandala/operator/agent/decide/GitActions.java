package network.mandala.operator.agent.decide;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mandala.operator.agent.decide.git.FetchHold;
import network.mandala.operator.agent.decide.git.GitChange;
import network.mandala.operator.agent.decide.git.GitFetch;
import network.mandala.operator.agent.decide.git.PlanChange;
import network.mandala.operator.agent.decide.observed.ObservedGit;

/** Decides the writes for an agent that is deployed from a Git repository. */
final class GitActions {
  private GitActions() {}

  static Optional<AgentAction> restoreLastingFields(ObservedGit observed) {
    return PlanChange.ofLastingFields(observed)
        .map(change -> new AgentAction.WritePlan(change, observed));
  }

  static Optional<AgentAction> writePlan(ObservedGit observed, Instant now) {
    return PlanChange.of(observed, now).map(change -> new AgentAction.WritePlan(change, observed));
  }

  /** For a reconcile that writes no plan. */
  static List<AgentAction> betweenPlans(ObservedGit observed, Instant now) {
    var actions = new ArrayList<AgentAction>();
    GitFetch.awaitedPlan(observed, now)
        .ifPresent(it -> actions.add(new AgentAction.LoadPlan(it, observed)));
    GitChange.ofChildren(observed)
        .forEach(it -> actions.add(new AgentAction.ChangeAgents(it, observed)));
    FetchHold.leftovers(observed, now)
        .forEach(it -> actions.add(new AgentAction.DeleteLeftover(it)));
    return actions;
  }

  /** They stand for the grant and the Job that {@link AgentAction.FetchFromGit} supplies. */
  static List<HasMetadata> placeholders(GitFetch fetch) {
    var metadata = fetch.input(List.of()).metadata();
    return List.of(
        new SecretBuilder().withMetadata(metadata).build(),
        new JobBuilder().withMetadata(metadata).build());
  }
}
