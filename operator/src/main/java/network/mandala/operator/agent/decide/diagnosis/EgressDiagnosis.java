package network.mandala.operator.agent.decide.diagnosis;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentReason;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.workload.EgressProxy;
import network.mandala.operator.reconcile.Jobs;
import network.mandala.operator.reconcile.LastLines;
import network.mandala.operator.reconcile.PodProblem;
import network.mandala.operator.reconcile.Problem;

/**
 * Explains why an agent's egress proxy, or the wait for it, fails. No release is at fault for that.
 */
public final class EgressDiagnosis {

  private EgressDiagnosis() {}

  /** Empty when nothing is wrong, or nothing is known yet. */
  public static Optional<Problem> of(Observed observed) {
    if (observed.spec().egress() == null) {
      return Optional.empty();
    }
    return QuotaDiagnosis.ofDeployment(observed, observed.egressProxy())
        .or(
            () ->
                observed.pods().stream()
                    .filter(PodProblem::isActive)
                    .flatMap(Jobs::containers)
                    .filter(
                        container ->
                            container.getName().equals(EgressProxy.CONTAINER)
                                && !Boolean.TRUE.equals(container.getReady()))
                    .flatMap(container -> ofContainer(container).stream())
                    .findFirst())
        .map(
            why ->
                new Problem(
                    why.reason(),
                    "The agent reaches no host without its egress proxy. " + why.message()));
  }

  private static Optional<Problem> ofContainer(ContainerStatus container) {
    return Stream.of(container.getState(), container.getLastState())
        .filter(Objects::nonNull)
        .map(ContainerState::getTerminated)
        .filter(end -> end != null && end.getExitCode() != 0)
        .findFirst()
        .map(
            end ->
                new Problem(
                    AgentReason.EGRESS_UNAVAILABLE,
                    "Its container ended (%s).%s"
                        .formatted(end.getReason(), LastLines.of(end.getMessage()))))
        .or(
            () ->
                Optional.ofNullable(container.getState())
                    .map(ContainerState::getWaiting)
                    .filter(waiting -> waiting.getMessage() != null)
                    .map(
                        waiting ->
                            new Problem(
                                "CreateContainerConfigError".equals(waiting.getReason())
                                    ? AgentReason.CONFIGURATION_MISSING
                                    : AgentReason.EGRESS_UNAVAILABLE,
                                "Its container cannot start: %.500s"
                                    .formatted(waiting.getMessage()))));
  }
}
