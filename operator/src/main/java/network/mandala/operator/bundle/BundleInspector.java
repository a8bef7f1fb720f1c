package network.mandala.operator.bundle;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import network.mandala.identity.spore.InvalidSpore;
import network.mandala.operator.image.InstallationRegistry;
import network.mandala.registry.RegistryFault;

/**
 * Reads small bundles while a caller waits, one at a time and without side effects. Thread-safe.
 */
public final class BundleInspector {
  /** A bundle and its program fit in the 64 MiB of temporary space that reconciles leave free. */
  private static final long MAX_BYTES = 30 << 20;

  private final Semaphore turn = new Semaphore(1);
  private final BundleImage reader;
  private BundleKey lastKey;
  private Bundle last;

  public BundleInspector(InstallationRegistry registry) {
    reader = new BundleImage(registry, MAX_BYTES);
  }

  /** Empty if the bundle is missing, invalid or too large, or the caller is interrupted. */
  public Optional<Bundle> load(BundleKey key) {
    try {
      turn.acquire();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
    try {
      if (!key.equals(lastKey)) {
        last = reader.inspect(key);
        lastKey = key;
      }
      return Optional.of(last);
    } catch (IOException | BundleRefused | InvalidSpore | RegistryFault leftToTheReconciler) {
      return Optional.empty();
    } finally {
      turn.release();
    }
  }
}
