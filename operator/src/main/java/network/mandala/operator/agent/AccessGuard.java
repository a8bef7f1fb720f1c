package network.mandala.operator.agent;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.List;
import java.util.Set;
import network.mandala.crds.agent.Agent;
import network.mandala.operator.agent.observed.Observed;
import network.mandala.operator.agent.plan.AgentAccess;
import network.mandala.operator.agent.plan.AgentTraffic;
import network.mandala.operator.reconcile.Platform;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes an agent's live routes before anything else is done, since a plan may leave the children
 * alone, and any other write may fail. A route that cannot be put behind the proxy is deleted.
 */
record AccessGuard(Platform platform) {
  private static final Logger log = LoggerFactory.getLogger(AccessGuard.class);

  void close(Observed observed, Context<Agent> context) {
    if ((observed.isPublic() && !AgentAccess.isProtected(observed.spec()))
        || AgentAccess.isApplied(observed)
        || AgentAccess.liveRoutes(observed).isEmpty()) {
      return;
    }
    var written = write(observed, context);
    if (AgentAccess.isExposed(observed)) {
      AgentAccess.liveRoutes(observed).stream()
          .filter(route -> written.stream().noneMatch(other -> isSame(route, other)))
          .forEach(route -> platform.client().resource(route).delete());
    }
  }

  /** Empty after a failure, which the plan's own writes meet again and report. */
  private List<HasMetadata> write(Observed observed, Context<Agent> context) {
    var desired = AgentTraffic.closing(observed);
    try {
      platform.children().apply(observed.agent(), context, desired, Set.of());
      return desired;
    } catch (RuntimeException e) {
      log.warn("Cannot put the routes behind the access proxy: {}", e.toString());
      return List.of();
    }
  }

  private static boolean isSame(HasMetadata one, HasMetadata other) {
    return one.getClass() == other.getClass()
        && one.getMetadata().getName().equals(other.getMetadata().getName());
  }
}
