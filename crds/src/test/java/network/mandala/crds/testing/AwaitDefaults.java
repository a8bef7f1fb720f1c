package network.mandala.crds.testing;

import java.time.Duration;
import java.util.NoSuchElementException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Makes waits bear a busy machine. JUnit applies this in every module that uses this package. */
public final class AwaitDefaults implements BeforeAllCallback {
  @Override
  public void beforeAll(ExtensionContext context) {
    // A timeout only ends a test that hangs.
    Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
    // The first look may come before the object, field or list entry that is waited for.
    Awaitility.ignoreExceptionsByDefaultMatching(
        thrown ->
            thrown instanceof NullPointerException || thrown instanceof NoSuchElementException);
  }
}
