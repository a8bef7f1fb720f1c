package network.mandala.operator.agent.decide.plan;

import java.util.Optional;
import network.mandala.agent.application.MoveStop;
import network.mandala.crds.agent.AgentReason;
import network.mandala.operator.agent.decide.data.OverfullVolumes;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Problem;
import network.mandala.operator.reconcile.WorkloadKind;

/**
 * What stops an agent: a block, its tenant, money, a volume or its application's rollback. Pure.
 */
final class AgentStop {
  private AgentStop() {}

  /** Why the agent is to have no pods and no servers; empty if it may run. */
  static Optional<Problem> why(Observed observed) {
    if (!(observed.project() instanceof ProjectGate.Open project)) {
      return Optional.empty();
    }
    if (project.funds().isBlocked()) {
      return Optional.of(ProjectGate.blocked(WorkloadKind.AGENT, project.name()));
    }
    if (MoveStop.of(observed.agent()).isPresent()) {
      return Optional.of(
          new Problem(
              AgentReason.SUSPENDED,
              "Stopped for its move to another project. The data stays until the agent is deleted. Hint: 'mandala agent move' finishes the move, and with --undo the agent runs here again."));
    }
    if (AgentReplicas.isSuspended(observed)) {
      return Optional.of(
          new Problem(
              AgentReason.SUSPENDED,
              "Suspended: no pods, no routes; data and releases are kept. Set spec.suspend to false and"
                  + " spec.scaling.replicas above 0 (or remove it) to run it again."));
    }
    return project.funds().isSuspended()
        ? Optional.of(AgentFunds.suspended(observed, project))
        : OverfullVolumes.problem(observed, project).or(() -> ApplicationGate.absence(observed));
  }
}
