package network.mandala.operator.spore;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.format.Formats;
import network.mandala.operator.bundle.BundleAnswer;
import network.mandala.operator.bundle.Bundles;
import network.mandala.operator.bundle.SbomAnswer;
import network.mandala.operator.reconcile.Problem;

/** When a spore is reconciled again if no event comes first. */
final class RequeueDelay {

  private static final Duration SOON = Duration.ofSeconds(1);
  private static final Duration MARGIN = Duration.ofMillis(50);
  private static final Duration AFTER_REFUSAL = Duration.ofSeconds(30);

  private RequeueDelay() {}

  /**
   * @param fault a failure from applying the plan, or null
   */
  static Duration after(Observed observed, Plan plan, Problem fault, Instant now) {
    return Stream.of(
            Optional.of(observed.settings().driftCheck()),
            fault == null ? Optional.<Duration>empty() : Optional.of(AFTER_REFUSAL),
            isLookupRetried(observed, now)
                ? Optional.of(Bundles.RETRY.plus(SOON))
                : Optional.<Duration>empty(),
            isLaunching(plan) ? Optional.of(SOON) : Optional.<Duration>empty(),
            drained(observed, plan, now))
        .flatMap(Optional::stream)
        .min(Duration::compareTo)
        .orElseThrow();
  }

  private static boolean isLookupRetried(Observed observed, Instant now) {
    return (observed.answer() instanceof BundleAnswer.Failed && observed.recorded().isEmpty())
        || (observed.sbom() instanceof SbomAnswer.Missing && observed.needsSbom())
        || observed.needsIdentity(now);
  }

  /** No event marks the end of a warmup or a timeout, so poll during a launch. */
  private static boolean isLaunching(Plan plan) {
    return plan instanceof Plan.Run run
        && run.targets().stream().anyMatch(target -> target.role() == Target.Role.LAUNCHING);
  }

  /** The time until draining ends. This plan may be the one that starts it. */
  private static Optional<Duration> drained(Observed observed, Plan plan, Instant now) {
    return plan instanceof Plan.Run run
            && run.targets().stream().anyMatch(target -> target.role() == Target.Role.DRAINING)
        ? Optional.of(
            Duration.between(now, Instant.parse(run.switchedAt()))
                .plus(Formats.duration(observed.spec().drain()))
                .plus(MARGIN))
        : Optional.empty();
  }
}
