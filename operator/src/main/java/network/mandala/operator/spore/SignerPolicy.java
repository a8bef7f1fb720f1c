package network.mandala.operator.spore;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.project.TrustedSigner;
import network.mandala.crds.spore.SporeReason;
import network.mandala.identity.spore.InvalidSpore;
import network.mandala.identity.spore.SporeTime;
import network.mandala.operator.bundle.Bundle;
import network.mandala.operator.config.SporeConfig;
import network.mandala.operator.reconcile.Problem;

/**
 * Admits bundles signed by a key that the provider trusts, or by a key or Sigstore identity that
 * the project trusts for this app and time. Revocation also stops running bundles. A signer is
 * never both a key and an identity, so an older client that drops the identity leaves an invalid
 * signer instead of a laxer one.
 */
final class SignerPolicy {

  private final List<TrustedSigner> ofProject;
  private final SporeConfig ofProvider;

  SignerPolicy(List<TrustedSigner> ofProject, SporeConfig ofProvider) {
    this.ofProject = ofProject;
    this.ofProvider = ofProvider;
  }

  private Stream<TrustedSigner> signersOf(Bundle bundle) {
    return ofProject.stream()
        .filter(
            signer ->
                signer.sigstore() == null
                    ? bundle.signer().equals(signer.publicKey())
                    : bundle.identities().stream().anyMatch(signer.sigstore()::matches));
  }

  /** Whether the bundle is not trusted, but a Sigstore signature could change that. */
  boolean needsIdentity(Bundle bundle, Instant now) {
    return ofProject.stream().anyMatch(signer -> signer.sigstore() != null)
        && rejection(bundle, now)
            .filter(problem -> problem.reason() == SporeReason.SIGNER_NOT_TRUSTED)
            .isPresent();
  }

  /** The name of the bundle's signer, if it is known. */
  Optional<String> nameOf(Bundle bundle) {
    return signersOf(bundle)
        .map(TrustedSigner::name)
        .findFirst()
        .or(
            () ->
                ofProvider.trustedKeys().entrySet().stream()
                    .filter(entry -> entry.getValue().equals(bundle.signer()))
                    .map(java.util.Map.Entry::getKey)
                    .findFirst());
  }

  boolean requiresSbom(Bundle bundle) {
    return ofProvider.requireSbom()
        || signersOf(bundle).anyMatch(signer -> Boolean.TRUE.equals(signer.requireSbom()));
  }

  /** Why a bundle must stop even if it is running. */
  Optional<Problem> revocation(Bundle bundle) {
    var why = ofProvider.revoked().get(bundle.digest());
    if (why != null) {
      return Optional.of(
          new Problem(
              SporeReason.BUNDLE_REVOKED,
              "Bundle %s is revoked by the provider: %s. Publish another one."
                  .formatted(bundle.digest(), why)));
    }
    var whyKey = ofProvider.revoked().get(bundle.signer());
    if (whyKey != null) {
      return Optional.of(
          new Problem(
              SporeReason.SIGNER_REVOKED,
              "Key %s, which signed the bundle, is revoked by the provider: %s. Sign it with another key."
                  .formatted(bundle.signer(), whyKey)));
    }
    return signersOf(bundle)
        .filter(TrustedSigner::revoked)
        .findFirst()
        .map(
            signer ->
                new Problem(
                    SporeReason.SIGNER_REVOKED,
                    "The %1$s of signer %2$s is revoked in the Project (spec.trustedSigners). Build another bundle, and sign it with another %1$s."
                        .formatted(kindOf(signer), signer.name())));
  }

  /** Why a bundle must not be started; empty: it may. */
  Optional<Problem> rejection(Bundle bundle, Instant now) {
    var revoked = revocation(bundle);
    if (revoked.isPresent() || ofProvider.trustedKeys().containsValue(bundle.signer())) {
      return revoked;
    }
    var known = signersOf(bundle).toList();
    if (known.isEmpty()) {
      return untrusted(unknownSigner(bundle));
    }
    var problems = known.stream().map(signer -> rejection(signer, bundle, now)).toList();
    return problems.stream().anyMatch(Optional::isEmpty) ? Optional.empty() : problems.getFirst();
  }

  /** A trusted key needs no signature, so none is offered where the project requires one. */
  private String unknownSigner(Bundle bundle) {
    var identityAdvice =
        bundle.identities().isEmpty()
            ? ""
            : "To trust an identity that has signed it, run mandala spore trust with --identity and --issuer. ";
    boolean requiresIdentity =
        ofProject.stream().anyMatch(signer -> signer.sigstore() != null)
            && ofProject.stream().allMatch(signer -> signer.sigstore() != null || signer.revoked());
    return identityAdvice
        + (requiresIdentity
            ? "The Project's spec.trustedSigners admits only bundles that one of its Sigstore identities has signed."
            : "The bundle is signed with key %s, which is not in the Project's spec.trustedSigners. If you trust its owner, run: mandala spore trust NAME --public-key %1$s"
                .formatted(bundle.signer()));
  }

  private static Optional<Problem> rejection(TrustedSigner signer, Bundle bundle, Instant now) {
    if (!signer.apps().isEmpty() && !signer.apps().contains(bundle.name())) {
      return untrusted(
          "Signer %s may not sign app %s, but only %s. Add it to apps of the signer in spec.trustedSigners of the Project, or sign with another key."
              .formatted(signer.name(), bundle.name(), String.join(", ", signer.apps())));
    }
    if (signer.notBefore() != null && now.isBefore(time(signer.notBefore(), Instant.MAX))) {
      return untrusted(
          "The %s of signer %s is not valid before %s (notBefore in the Project's spec.trustedSigners)."
              .formatted(kindOf(signer), signer.name(), signer.notBefore()));
    }
    if (signer.notAfter() != null && !now.isBefore(time(signer.notAfter(), Instant.MIN))) {
      return untrusted(
          "The %s of signer %s expired at %s. Sign the bundle with another %1$s, or extend notAfter in the Project's spec.trustedSigners."
              .formatted(kindOf(signer), signer.name(), signer.notAfter()));
    }
    return Optional.empty();
  }

  private static String kindOf(TrustedSigner signer) {
    return signer.sigstore() == null ? "key" : "identity";
  }

  private static Instant time(String text, Instant otherwise) {
    try {
      return SporeTime.parse(text).instant();
    } catch (InvalidSpore unreadable) {
      return otherwise;
    }
  }

  private static Optional<Problem> untrusted(String message) {
    return Optional.of(new Problem(SporeReason.SIGNER_NOT_TRUSTED, message));
  }
}
