package network.mandala.operator.bundle;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import network.mandala.crds.project.SigstoreIdentity;
import network.mandala.crds.spore.SporeReason;
import network.mandala.identity.spore.SigstoreFile;
import network.mandala.operator.image.InstallationRegistry;
import network.mandala.operator.reconcile.AsyncLookupCache;
import network.mandala.operator.sigstore.InvalidSignature;
import network.mandala.operator.sigstore.SigstoreVerifier;
import network.mandala.registry.RegistryFault;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Verifies bundles' Sigstore signatures in the background, and caches who made them. */
public final class Identities extends AsyncLookupCache<BundleKey, IdentityAnswer> {
  private static final Logger log = LoggerFactory.getLogger(Identities.class);
  private static final int CONCURRENCY = 2;
  private static final int CACHE_SIZE = 10_000;

  private final BundleImage reader;
  private final Clock clock;
  private SigstoreVerifier verifier;

  /**
   * @param trustedRoot the provider's own, which is checked at once. If it is empty, Sigstore's
   *     library is not loaded before a signature needs it.
   */
  public Identities(InstallationRegistry registry, String trustedRoot, Clock clock) {
    super("identities", CONCURRENCY, CACHE_SIZE);
    this.reader = new BundleImage(registry, SigstoreFile.MAX_BYTES);
    this.clock = clock;
    this.verifier = trustedRoot.isEmpty() ? null : new SigstoreVerifier(trustedRoot);
  }

  /** Starts looking, unless it has just looked. A signature can be published after its bundle. */
  public void ask(BundleKey key, Bundle bundle) {
    var now = clock.instant();
    if (find(key).filter(answer -> answer.at().plus(Bundles.RETRY).isAfter(now)).isEmpty()) {
      refresh(key, () -> load(key, bundle));
    }
  }

  private IdentityAnswer load(BundleKey key, Bundle bundle) {
    try {
      return judge(reader.loadAttachments(key, SigstoreFile.MEDIA_TYPE), bundle);
    } catch (RegistryFault fault) {
      return switch (fault.kind()) {
        case NOT_FOUND, TOO_LARGE, CORRUPT -> unsigned(bundle, fault.getMessage());
        case UNAVAILABLE, DENIED, UNEXPECTED -> unavailable(key, fault);
      };
    } catch (RuntimeException e) {
      // Without an answer, the next reconcile would ask again at once.
      return unavailable(key, e);
    }
  }

  private IdentityAnswer judge(List<byte[]> signatures, Bundle bundle) {
    var identities = new ArrayList<SigstoreIdentity>();
    var why = "none is published";
    for (var signature : signatures.reversed()) {
      try {
        identities.add(verifier().verify(signature, bundle.digest()));
      } catch (InvalidSignature e) {
        why = e.getMessage();
      }
    }
    if (identities.isEmpty()) {
      return unsigned(bundle, why);
    }
    var latest = identities.getLast();
    return new IdentityAnswer(
        List.copyOf(identities),
        SporeReason.SIGNER_NOT_TRUSTED,
        "The bundle's last valid Sigstore signature is by %.500s, with the issuer %.255s."
            .formatted(latest.identity(), latest.issuer()),
        clock.instant());
  }

  private synchronized SigstoreVerifier verifier() {
    if (verifier == null) {
      verifier = new SigstoreVerifier("");
    }
    return verifier;
  }

  private IdentityAnswer unsigned(Bundle bundle, String why) {
    return new IdentityAnswer(
        List.of(),
        SporeReason.SIGNER_NOT_TRUSTED,
        "The bundle has no valid Sigstore signature (%s). Put one beside it as %s%s, and publish it again."
            .formatted(why, bundle.digest(), SigstoreFile.FILE_ENDING),
        clock.instant());
  }

  private IdentityAnswer unavailable(BundleKey key, RuntimeException cause) {
    log.warn("Signatures of bundle {} of {}: {}", key.source(), key.project(), cause.toString());
    return new IdentityAnswer(
        List.of(),
        SporeReason.REGISTRY_UNAVAILABLE,
        "The bundle's Sigstore signatures cannot be pulled from the registry. Retrying.",
        clock.instant());
  }
}
