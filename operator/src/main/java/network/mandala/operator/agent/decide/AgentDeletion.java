package network.mandala.operator.agent.decide;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.agent.decide.observed.AgentSettings;
import network.mandala.operator.agent.decide.release.AgentSecrets;
import network.mandala.operator.reconcile.Labels;

/**
 * What is observed of a deleted agent, and what follows from it.
 *
 * @param account as in {@link Observed}
 */
public record AgentDeletion(
    Agent agent,
    AgentSettings settings,
    String account,
    List<PersistentVolumeClaim> claims,
    List<Secret> secrets) {
  private static final int DEFAULT_GRACE_SECONDS = 30;

  /** All children but claims go at once, even if the registry cleanup has to wait. */
  public List<AgentAction> actions(Instant now) {
    var actions = new ArrayList<AgentAction>(List.of(new AgentAction.ForgetTags()));
    if (mayEndAtOnce(agent.getSpec())) {
      actions.add(new AgentAction.EndPods());
    }
    // The data of a preview is not kept.
    var keepFor =
        Labels.label(agent, LabelKeys.PREVIEW).isEmpty()
            ? settings.keepRemovedData()
            : Duration.ZERO;
    claims.stream()
        .map(AgentClaim::new)
        .filter(claim -> !claim.isRemoved())
        .map(
            it ->
                new AgentAction.MarkClaimRemoved(it, ClaimChanges.removed(it, agent, keepFor, now)))
        .forEach(actions::add);
    if (agent.getSpec().models() != null && !account.isEmpty()) {
      actions.add(new AgentAction.RevokeModelKey(account));
    }
    actions.addAll(new AgentChildren.DesiredObjects(List.of(), AgentChildren.ALL).apply(settings));
    // Includes Secrets of a push that ended before the spec referenced them.
    secrets.stream()
        .filter(secret -> AgentSecrets.holdsVariable(secret) && !secret.isMarkedForDeletion())
        .forEach(secret -> actions.add(new AgentAction.DeleteSecret(secret)));
    actions.add(new AgentAction.WakeFrontends());
    actions.add(new AgentAction.DeleteImages());
    return actions;
  }

  /** Not if the agent has a longer grace period or a volume, which may be restored. */
  static boolean mayEndAtOnce(AgentSpec spec) {
    return spec.schedule() == null
        && !spec.ports().isEmpty()
        && spec.terminationGraceSeconds() <= DEFAULT_GRACE_SECONDS
        && spec.storage() == null;
  }
}
