package network.mandala.crds.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Raises Awaitility's default of ten seconds, which a busy machine exceeds. A timeout only ends a
 * test that hangs. JUnit applies this in every module that uses this package.
 */
public final class AwaitTimeout implements BeforeAllCallback {
  @Override
  public void beforeAll(ExtensionContext context) {
    Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
  }
}
