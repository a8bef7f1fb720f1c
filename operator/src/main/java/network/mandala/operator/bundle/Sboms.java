package network.mandala.operator.bundle;

import java.time.Clock;
import java.util.List;
import network.mandala.crds.spore.SporeReason;
import network.mandala.identity.spore.InvalidSbom;
import network.mandala.identity.spore.SbomAttestation;
import network.mandala.identity.spore.SporePublicKey;
import network.mandala.operator.image.InstallationRegistry;
import network.mandala.operator.reconcile.AsyncLookupCache;
import network.mandala.registry.RegistryFault;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks for bundles' signed SBOMs in the background, and caches each result. */
public final class Sboms extends AsyncLookupCache<BundleKey, SbomAnswer> {
  private static final Logger log = LoggerFactory.getLogger(Sboms.class);
  private static final int CONCURRENCY = 2;
  private static final int CACHE_SIZE = 10_000;

  private final BundleImage reader;
  private final Clock clock;

  public Sboms(InstallationRegistry registry, Clock clock) {
    super("sboms", CONCURRENCY, CACHE_SIZE);
    this.reader = new BundleImage(registry, SbomAttestation.MAX_BYTES);
    this.clock = clock;
  }

  /** Starts looking, unless it was found or has just been missed. */
  public void ask(BundleKey key, Bundle bundle) {
    if (find(key).map(this::isDueForRetry).orElse(true)) {
      refresh(key, () -> load(key, bundle));
    }
  }

  private boolean isDueForRetry(SbomAnswer answer) {
    return answer instanceof SbomAnswer.Missing missing
        && !missing.at().plus(Bundles.RETRY).isAfter(clock.instant());
  }

  private SbomAnswer load(BundleKey key, Bundle bundle) {
    try {
      return judge(reader.loadAttachments(key, SbomAttestation.MEDIA_TYPE), bundle);
    } catch (RegistryFault fault) {
      return switch (fault.kind()) {
        case NOT_FOUND, TOO_LARGE, CORRUPT -> missing(bundle, fault.getMessage());
        case UNAVAILABLE, DENIED, UNEXPECTED -> unavailable(key, fault);
      };
    } catch (RuntimeException e) {
      // Without an answer, the next reconcile would ask again at once.
      return unavailable(key, e);
    }
  }

  private SbomAnswer judge(List<byte[]> attestations, Bundle bundle) {
    var why = "none is published";
    for (var attestation : attestations) {
      try {
        SbomAttestation.verify(attestation, bundle.digest(), SporePublicKey.parse(bundle.signer()));
        return new SbomAnswer.Signed();
      } catch (InvalidSbom e) {
        why = "the published one is invalid: " + e.getMessage();
      }
    }
    return missing(bundle, why);
  }

  private SbomAnswer missing(Bundle bundle, String why) {
    return new SbomAnswer.Missing(
        SporeReason.SBOM_MISSING,
        "%s needs a signed SBOM, but %s. Sign one with mandala spore attest, and publish the bundle again."
            .formatted(bundle.displayName(), why),
        clock.instant());
  }

  private SbomAnswer unavailable(BundleKey key, RuntimeException cause) {
    log.warn("SBOM of bundle {} of {}: {}", key.source(), key.project(), cause.toString());
    return new SbomAnswer.Missing(
        SporeReason.REGISTRY_UNAVAILABLE,
        "The bundle's SBOM cannot be pulled from the registry. Retrying.",
        clock.instant());
  }
}
