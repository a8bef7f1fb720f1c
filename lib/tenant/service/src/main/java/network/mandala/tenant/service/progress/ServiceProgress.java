package network.mandala.tenant.service.progress;

import java.util.Objects;
import java.util.Optional;
import network.mandala.agent.application.ApplicationVersion;
import network.mandala.agent.application.ServicePin;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.condition.StatusConditions;

/** How far a service has followed its main agent into a rollback, or out of one. Pure. */
public final class ServiceProgress {
  private ServiceProgress() {}

  /** It arrives once the service has its new spec. Its rollout comes after that. */
  public static Progress of(Agent service, Agent main) {
    return ServicePin.due(service, main).isEmpty() && !isStillStopped(service, main)
        ? new Progress.Arrived()
        : new Progress.Underway("waiting for it to follow the main agent");
  }

  /** Whether it belongs to the version that the main agent runs. */
  public static boolean isMoved(Agent service, Agent main) {
    return main.getSpec().release() == null
        ? ApplicationVersion.of(service).equals(ApplicationVersion.of(main))
        : service.getSpec().release() != null;
  }

  /** A service that the rollback has stopped starts again without a change of its spec. */
  private static boolean isStillStopped(Agent service, Agent main) {
    return main.getSpec().release() == null
        && !service.getSpec().suspend()
        && !Objects.equals(service.getSpec().scaling().replicas(), 0)
        && Optional.ofNullable(service.getStatus())
            .flatMap(status -> StatusConditions.find(status.conditions(), "Ready"))
            .filter(ready -> AgentReason.SUSPENDED.word().equals(ready.getReason()))
            .isPresent();
  }
}
