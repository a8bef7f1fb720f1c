package network.mandala.operator.spore;

import java.time.Clock;
import java.util.Optional;
import network.mandala.crds.project.Project;
import network.mandala.crds.spore.Spore;
import network.mandala.operator.bundle.BundleInspector;
import network.mandala.operator.bundle.BundleKey;
import network.mandala.operator.config.SporeConfig;
import network.mandala.operator.image.InstallationRegistry;
import network.mandala.operator.reconcile.Problem;

/** Applies the signer policy to a Spore that is not stored yet. */
public final class SignerCheck {
  private final BundleInspector bundles;
  private final SporeConfig config;
  private final Clock clock;

  public SignerCheck(InstallationRegistry registry, SporeConfig config, Clock clock) {
    this.bundles = new BundleInspector(registry);
    this.config = config;
    this.clock = clock;
  }

  /**
   * Empty if the signer is trusted, or the bundle cannot be read now. Sigstore signatures are left
   * to the controller, which starts nothing before it has verified them.
   */
  public Optional<String> findProblem(Project project, Spore spore) {
    var policy = new SignerPolicy(project.getSpec().trustedSigners(), config);
    var key =
        new BundleKey(
            project.getMetadata().getName(),
            project.getMetadata().getUid(),
            Observed.sourceOf(spore.getSpec()));
    return bundles
        .load(key)
        .filter(bundle -> !policy.needsIdentity(bundle, clock.instant()))
        .flatMap(bundle -> policy.rejection(bundle, clock.instant()))
        .map(Problem::message);
  }
}
