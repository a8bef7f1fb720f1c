package network.mandala.operator.agent.decide.workload;

import java.time.Duration;
import java.util.Optional;
import network.mandala.operator.agent.decide.release.ReleaseContent;

/** How long a pod may take to start, and a release to roll out. */
public final class ReadinessTimeouts {
  /** How long a pod without probes must run to count as ready. */
  public static final int MIN_READY_SECONDS = 10;

  /** How long a running pod may be unready before the status reports it. */
  public static final Duration REPORT_AFTER = Duration.ofSeconds(20);

  /** Added to a custom startup timeout, for pulling the image. */
  public static final Duration TO_FETCH = Duration.ofMinutes(1);

  /** The progress deadline must exceed {@code minReadySeconds}. */
  private static final Duration LEAST_WITHOUT_PROBES = Duration.ofSeconds(2L * MIN_READY_SECONDS);

  private ReadinessTimeouts() {}

  /** Until a pod that never passed its probe is restarted. */
  public static Duration startup(ReleaseContent content, Duration rolloutTimeout) {
    return named(content).orElse(rolloutTimeout);
  }

  /** Until an unready release fails. */
  public static Duration rollout(ReleaseContent content, Duration rolloutTimeout) {
    if (!content.hasProbes()) {
      return rolloutTimeout.compareTo(LEAST_WITHOUT_PROBES) > 0
          ? rolloutTimeout
          : LEAST_WITHOUT_PROBES;
    }
    return named(content)
        .map(start -> start.plus(TO_FETCH))
        .filter(wanted -> wanted.compareTo(rolloutTimeout) > 0)
        .orElse(rolloutTimeout);
  }

  /** Until the status reports a pod that never passed its probe. */
  public static Duration untilReported(ReleaseContent content) {
    return named(content).filter(start -> start.compareTo(REPORT_AFTER) > 0).orElse(REPORT_AFTER);
  }

  private static Optional<Duration> named(ReleaseContent content) {
    return Optional.ofNullable(content.healthCheck())
        .map(check -> check.startupSeconds())
        .map(Duration::ofSeconds);
  }
}
