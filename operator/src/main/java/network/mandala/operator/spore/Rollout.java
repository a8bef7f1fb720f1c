package network.mandala.operator.spore;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mandala.crds.format.Formats;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.spore.Colour;
import network.mandala.crds.spore.SporeReason;
import network.mandala.crds.spore.SporeState;
import network.mandala.operator.bundle.BundleAnswer;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Problem;
import network.mandala.operator.reconcile.WorkloadKind;

/**
 * Plans a blue-green rollout. The old bundle serves until the new one has been healthy for {@code
 * spec.warmup}. Then the Service switches, and the old pods get {@code spec.drain} to finish.
 */
final class Rollout {
  /** Kubernetes rounds timestamps down to seconds. */
  private static final Duration ROUNDING = Duration.ofSeconds(1);

  private final Observed observed;
  private final ProjectGate.Open project;
  private final Instant now;
  private final BundleCheck check;
  private final Instances instances;
  private final ColorSet routed;
  private final ColorSet other;

  /** Whether the serving bundle is revoked. */
  private final boolean revoked;

  Rollout(Observed observed, ProjectGate.Open project, Instant now) {
    this.observed = observed;
    this.project = project;
    this.now = now;
    this.check = BundleCheck.of(observed, project, now);
    this.instances = Instances.of(observed.spec());
    var signers = new SignerPolicy(project.signers(), observed.settings().spores());
    var found = observed.routed();
    this.routed = found.filter(colorSet -> !isRevoked(colorSet, signers)).orElse(null);
    this.revoked = found.isPresent() && routed == null;
    this.other =
        SporeService.colorOf(observed.service())
            .map(ColorSet::opposite)
            .flatMap(observed::colorSet)
            .filter(colorSet -> !isRevoked(colorSet, signers))
            .orElse(null);
  }

  /** A set's record lacks the identities that were found for its bundle after it started. */
  private boolean isRevoked(ColorSet colorSet, SignerPolicy signers) {
    var recorded = colorSet.release().bundle();
    var latest = observed.bundle().filter(bundle -> bundle.digest().equals(recorded.digest()));
    return signers.revocation(recorded).or(() -> latest.flatMap(signers::revocation)).isPresent();
  }

  Plan decide() {
    if (check.rejection() != null) {
      if (isRecordLost()) {
        return new Plan.Leave(check.rejection());
      }
      return routed == null
          ? new Plan.Stop(project, SporeState.IDLE, check.rejection(), check)
          : run(List.of(serving()), null);
    }
    if (routed == null) {
      return first();
    }
    if (routed.release().equals(check.release())) {
      return run(List.of(serving()), null);
    }
    return replace();
  }

  /** Somebody deleted the revisions of running pods. They stay until the bundle is read again. */
  private boolean isRecordLost() {
    return routed == null
        && !revoked
        && observed.service() != null
        && !observed.deployments().isEmpty()
        && !(observed.answer() instanceof BundleAnswer.Refused)
        && (observed.bundle().isEmpty() || areSignaturesUnread());
  }

  private boolean areSignaturesUnread() {
    var answer = observed.identities();
    return observed.needsIdentity(now)
        && (answer == null || answer.reason() == SporeReason.REGISTRY_UNAVAILABLE);
  }

  /** Nothing is serving, so the Service selects the new set at once. */
  private Plan first() {
    var held = gate();
    boolean begun =
        observed.colorSet(Colour.BLUE).or(() -> observed.colorSet(Colour.GREEN)).isPresent();
    if (held.isPresent() && !begun) {
      return new Plan.Stop(project, SporeState.IDLE, held.get(), check);
    }
    var color = place();
    var target =
        observed
            .colorSet(color)
            .filter(colorSet -> colorSet.release().equals(check.release()))
            .map(colorSet -> Target.kept(colorSet, Target.Role.SERVING, now))
            .orElseGet(() -> Target.fresh(color, check.release(), Target.Role.SERVING, now));
    return new Plan.Run(project, check, List.of(target), color, "", null);
  }

  private Colour place() {
    if (other != null && other.release().equals(check.release())) {
      return other.color();
    }
    var present = SporeService.colorOf(observed.service()).orElse(Colour.BLUE);
    // Delete revoked pods with their Deployment instead of replacing them one by one.
    return revoked ? ColorSet.opposite(present) : present;
  }

  private Plan replace() {
    var color = ColorSet.opposite(routed.color());
    if (other == null || !other.release().equals(check.release())) {
      if (other != null && observed.isDraining(now)) {
        return run(
            List.of(serving()),
            new Problem(
                SporeReason.DRAINING,
                "%s starts after the previous bundle has drained (spec.drain)."
                    .formatted(check.release().bundle().displayName())));
      }
      var held = gate();
      return held.isPresent()
          ? run(List.of(serving()), held.get())
          : run(
              List.of(serving(), Target.fresh(color, check.release(), Target.Role.LAUNCHING, now)),
              null);
    }
    return proceed();
  }

  /** The desired bundle is in the other set: switch, wait or fail. */
  private Plan proceed() {
    var failure = other.failure(observed.generation());
    if (!failure.isEmpty()) {
      return failed(failure);
    }
    if (warmAt().filter(at -> !now.isBefore(at)).isPresent()) {
      return new Plan.Run(
          project,
          check,
          List.of(
              Target.kept(other, Target.Role.SERVING, now),
              Target.kept(routed, Target.Role.DRAINING, now)),
          other.color(),
          now.toString(),
          null);
    }
    boolean late =
        readySince().isEmpty()
            && now.isAfter(launchedAt().plus(observed.settings().rolloutTimeout()));
    if (late || SporeDiagnosis.isCrashLooping(observed, other)) {
      return failed(
          SporeDiagnosis.of(observed, other)
              .orElseGet(() -> SporeDiagnosis.unhealthy(other.release(), 0))
              .message());
    }
    return run(List.of(serving(), launching()), null);
  }

  private Target launching() {
    // Retry a release that failed in an earlier generation.
    return other.annotation(ObjectAnnotations.FAILURE).isEmpty()
        ? Target.kept(other, Target.Role.LAUNCHING, now)
        : Target.fresh(other.color(), other.release(), Target.Role.LAUNCHING, now);
  }

  private Instant launchedAt() {
    return other.annotation(ObjectAnnotations.FAILURE).isEmpty() ? other.launchedAt(now) : now;
  }

  private Plan failed(String failure) {
    return run(
        List.of(serving(), Target.failed(other, failure, observed.generation(), now)),
        new Problem(
            SporeReason.ROLLOUT_FAILED,
            "%s did not become healthy, and %s %s. %s Publish a corrected bundle, or change the spec to try again."
                .formatted(
                    check.release().bundle().displayName(),
                    routed.release().bundle().displayName(),
                    routed.ready() > 0 ? "keeps serving" : "has no ready instance either",
                    failure)));
  }

  private Optional<Instant> readySince() {
    return Readiness.since(observed, other, instances.toReplace(routed.replicas()));
  }

  /** When the warmup ends; empty while the pods are not ready. */
  private Optional<Instant> warmAt() {
    return readySince()
        .map(since -> since.plus(Formats.duration(observed.spec().warmup())).plus(ROUNDING));
  }

  private Target serving() {
    return Target.kept(routed, Target.Role.SERVING, now);
  }

  /** Keeps the previous set while it drains. */
  private Plan.Run run(List<Target> wanted, Problem problem) {
    var targets = new ArrayList<>(wanted);
    boolean taken =
        other != null && wanted.stream().anyMatch(target -> target.color() == other.color());
    if (other != null && !taken && observed.isDraining(now)) {
      targets.add(Target.kept(other, Target.Role.DRAINING, now));
    }
    return new Plan.Run(
        project,
        check,
        targets,
        routed.color(),
        SporeService.switchedAt(observed.service()),
        problem);
  }

  private Optional<Problem> gate() {
    var estimate = SporeEstimate.of(observed, check.release());
    return project.checkBalance(WorkloadKind.SPORE, estimate, observed.settings().funding());
  }
}
