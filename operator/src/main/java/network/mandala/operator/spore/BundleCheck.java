package network.mandala.operator.spore;

import java.time.Instant;
import java.util.Optional;
import network.mandala.crds.spore.Rollback;
import network.mandala.crds.spore.SporeReason;
import network.mandala.crds.spore.SporeVersion;
import network.mandala.operator.bundle.Bundle;
import network.mandala.operator.bundle.BundleAnswer;
import network.mandala.operator.bundle.IdentityAnswer;
import network.mandala.operator.bundle.SbomAnswer;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Problem;

/** Whether the spec's bundle may start: either its release or an objection, and the other null. */
record BundleCheck(Release release, Problem rejection) {

  static BundleCheck of(Observed observed, ProjectGate.Open project, Instant now) {
    var bundle = observed.bundle();
    if (bundle.isEmpty()) {
      return new BundleCheck(null, unread(observed.answer()));
    }
    var signers = new SignerPolicy(project.signers(), observed.settings().spores());
    var profile =
        SporeProfile.find(bundle.get().lsmProfile(), observed.settings().spores().profiles());
    var rejection =
        signers
            .rejection(bundle.get(), now)
            .map(
                problem ->
                    signers.needsIdentity(bundle.get(), now)
                        ? withoutIdentity(observed.identities(), problem)
                        : problem)
            .or(() -> overBudget(observed, bundle.get()))
            .or(() -> profile.isPresent() ? Optional.empty() : unsupported(bundle.get()))
            .or(() -> older(observed, bundle.get()))
            .or(() -> SporeFiles.conflict(observed.spec().files(), bundle.get()))
            .or(() -> observed.needsSbom() ? withoutSbom(observed.sbom()) : Optional.empty());
    return rejection
        .map(problem -> new BundleCheck(null, problem))
        .orElseGet(
            () ->
                new BundleCheck(
                    Release.of(bundle.get(), observed.spec(), profile.orElse("")), null));
  }

  private static Problem unread(BundleAnswer answer) {
    return switch (answer) {
      case null -> new Problem(SporeReason.PENDING, "The bundle is being read and checked.");
      case BundleAnswer.Ready ready ->
          new Problem(SporeReason.PENDING, "The bundle has been read.");
      case BundleAnswer.Refused refused -> new Problem(refused.reason(), refused.message());
      case BundleAnswer.Failed failed -> new Problem(failed.reason(), failed.message());
    };
  }

  private static Problem withoutIdentity(IdentityAnswer answer, Problem untrusted) {
    if (answer == null) {
      return new Problem(SporeReason.PENDING, "The Sigstore signatures are being checked.");
    }
    return new Problem(
        answer.reason(),
        answer.reason() == untrusted.reason()
            ? answer.message() + " " + untrusted.message()
            : answer.message());
  }

  private static Optional<Problem> withoutSbom(SbomAnswer answer) {
    return switch (answer) {
      case null -> Optional.of(new Problem(SporeReason.PENDING, "The SBOM is being checked."));
      case SbomAnswer.Signed _ -> Optional.empty();
      case SbomAnswer.Missing missing ->
          Optional.of(new Problem(missing.reason(), missing.message()));
    };
  }

  private static Optional<Problem> overBudget(Observed observed, Bundle bundle) {
    var budget = observed.spec().budget();
    if (bundle.cpuMilli() > budget.cpuMilli()) {
      return Optional.of(
          exceeded(
              "cpu_milli %d".formatted(bundle.cpuMilli()),
              "cpuMilli %d".formatted(budget.cpuMilli()),
              "--cpu-milli"));
    }
    if (bundle.memoryMb() > budget.memoryMb()) {
      return Optional.of(
          exceeded(
              "memory_mb %d".formatted(bundle.memoryMb()),
              "memoryMb %d".formatted(budget.memoryMb()),
              "--memory-mb"));
    }
    return Optional.empty();
  }

  private static Problem exceeded(String asked, String given, String option) {
    return new Problem(
        SporeReason.BUDGET_EXCEEDED,
        "The manifest requests %s per instance, but spec.budget allows %s. Run it again with the same options and a higher %s, or sign a bundle that requests less."
            .formatted(asked, given, option));
  }

  private static Optional<Problem> unsupported(Bundle bundle) {
    return Optional.of(
        new Problem(
            SporeReason.PROFILE_UNSUPPORTED,
            "The manifest requires the security profile %s, which is not installed. Change or remove lsm_profile and sign again, or ask the provider to add it to spores.profiles."
                .formatted(bundle.lsmProfile())));
  }

  /** A bundle that is already serving is not a rollback. */
  private static Optional<Problem> older(Observed observed, Bundle bundle) {
    var highest = observed.status().highestAccepted();
    boolean serves =
        observed
            .routed()
            .filter(colorSet -> colorSet.release().bundle().digest().equals(bundle.digest()))
            .isPresent();
    if (highest == null
        || serves
        || observed.spec().rollback() == Rollback.ALLOW
        || VersionOrder.compare(versionOf(bundle), highest) >= 0) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            SporeReason.ROLLBACK_REFUSED,
            "%s (packed %s) is older than version %s (packed %s), which has run here. Publish a newer one, or set spec.rollback to allow."
                .formatted(
                    bundle.displayName(),
                    bundle.createdAt(),
                    highest.version(),
                    highest.createdAt())));
  }

  static SporeVersion versionOf(Bundle bundle) {
    return new SporeVersion(bundle.version(), bundle.createdAt());
  }
}
