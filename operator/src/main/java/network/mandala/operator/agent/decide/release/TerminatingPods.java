package network.mandala.operator.agent.decide.release;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.reconcile.Labels;

/** Terminating pods of an earlier release, which their Deployment no longer counts. */
public final class TerminatingPods {

  /** Traefik batches changes for two seconds, and deletion timestamps have whole seconds. */
  private static final Duration ROUTE_LAG = Duration.ofSeconds(3);

  private TerminatingPods() {}

  /** How long requests may still reach one of them; empty if none can. */
  public static Optional<Duration> routedFor(Observed observed, Target target, Instant now) {
    var content = target.content();
    return Stream.concat(
            observed.podsOf(Labels.COMPONENT_AGENT).stream()
                .filter(
                    pod ->
                        !target
                            .podsId()
                            .equals(pod.getMetadata().getLabels().get(LabelKeys.RELEASE))),
            observed.podsOf(Labels.COMPONENT_FRONTEND).stream())
        .filter(pod -> content.hasPort() && pod.isMarkedForDeletion())
        .map(pod -> Duration.between(now, deletedAt(pod).plus(ROUTE_LAG)))
        .filter(Duration::isPositive)
        .max(Comparator.naturalOrder());
  }

  /** The deletion timestamp is the end of the grace period. */
  private static Instant deletedAt(Pod pod) {
    var grace = pod.getMetadata().getDeletionGracePeriodSeconds();
    return Instant.parse(pod.getMetadata().getDeletionTimestamp())
        .minusSeconds(grace == null ? 0 : grace);
  }
}
