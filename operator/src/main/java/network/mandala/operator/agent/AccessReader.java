package network.mandala.operator.agent;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.time.YearMonth;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.project.Project;
import network.mandala.ledger.apikey.ApiKeys;
import network.mandala.ledger.call.Calls;
import network.mandala.operator.agent.observed.ObservedAccess;
import network.mandala.operator.agent.plan.AgentAccess;
import network.mandala.operator.agent.plan.AgentEarnings;
import network.mandala.operator.funding.LedgerClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads what an agent behind the access proxy needs, and nothing for any other agent. */
record AccessReader(ActivatorPods activator, LedgerClient ledger) {
  private static final Logger log = LoggerFactory.getLogger(AccessReader.class);

  /** All but the agent and the time may be null. */
  ObservedAccess load(
      Agent agent, Project project, Deployment deployment, Lease lease, Instant now) {
    if (!AgentAccess.wantsProxy(agent.getSpec()) && !AgentAccess.knowsProxy(lease)) {
      return ObservedAccess.NONE;
    }
    var id =
        project == null || project.getStatus() == null ? null : project.getStatus().projectId();
    return new ObservedAccess(
        activator.addressesFor(ResourceID.fromResource(agent)),
        id != null && AgentEarnings.isDue(agent, deployment, now)
            ? loadMonth(id, agent.getMetadata().getName(), AgentEarnings.month(now))
            : null);
  }

  /** Null if the ledger cannot be read. That must not hold up the agent's routes. */
  private ObservedAccess.Month loadMonth(String project, String agent, YearMonth month) {
    try {
      return ledger
          .calls()
          .map(calls -> figures(calls, ledger.apiKeys().orElseThrow(), project, agent, month))
          .orElse(null);
    } catch (RuntimeException e) {
      log.warn("Cannot read the earnings of agent {}: {}", agent, e.toString());
      return null;
    }
  }

  private static ObservedAccess.Month figures(
      Calls calls, ApiKeys keys, String project, String agent, YearMonth month) {
    long models =
        keys.of(project, month).stream()
            .filter(use -> use.key().agent().equals(agent))
            .mapToLong(use -> use.spent().value())
            .sum();
    return calls.earnings(project, month.atDay(1), month.atEndOfMonth()).stream()
        .filter(earned -> earned.agent().equals(agent))
        .findFirst()
        .map(earned -> new ObservedAccess.Month(earned.calls(), earned.earnedSatoshis(), models))
        .orElseGet(() -> new ObservedAccess.Month(0, 0, models));
  }
}
