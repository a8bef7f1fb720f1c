package network.mandala.operator.agent.observe;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.time.YearMonth;
import network.mandala.accounting.cost.CostPart;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.project.Project;
import network.mandala.ledger.cost.Bill;
import network.mandala.operator.agent.decide.observed.ObservedAccess;
import network.mandala.operator.agent.decide.plan.AgentEarnings;
import network.mandala.operator.agent.decide.traffic.AgentAccess;
import network.mandala.operator.funding.LedgerClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads what an agent behind the access proxy needs, and nothing for any other agent. */
public record AccessReader(ActivatorPods activator, LedgerClient ledger) {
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
          .costs()
          .map(costs -> costs.ofAgent(project, agent, month.atDay(1), month.atEndOfMonth()))
          .map(bill -> figures(bill.agent(agent)))
          .orElse(null);
    } catch (RuntimeException e) {
      log.warn("Cannot read the earnings of agent {}: {}", agent, e.toString());
      return null;
    }
  }

  private static ObservedAccess.Month figures(Bill.AgentCost line) {
    var cost = line.cost();
    long hosting = cost.satoshis() - cost.satoshis(CostPart.MODELS) - cost.satoshis(CostPart.CALLS);
    return new ObservedAccess.Month(
        line.earnedCalls(), line.earnedSatoshis(), cost.satoshis(), hosting);
  }
}
