package network.mandala.operator.certificate;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import network.mandala.runtime.Backoff;
import org.shredzone.acme4j.exception.AcmeServerException;

/**
 * When an order is retried. Authorities rate-limit failed validations, but not their own outages.
 */
final class RetrySchedule {
  private static final Backoff REFUSED = new Backoff(Duration.ofMinutes(2), 3, Duration.ofHours(6));
  private static final Backoff UNAVAILABLE =
      new Backoff(Duration.ofSeconds(15), 2, Duration.ofMinutes(10));

  private static final URI SERVER_INTERNAL =
      URI.create("urn:ietf:params:acme:error:serverInternal");

  private RetrySchedule() {}

  /** Whether the authority's error is its own, and so no refusal. */
  static boolean isOutage(AcmeServerException error) {
    return SERVER_INTERNAL.equals(error.getType());
  }

  static Instant afterRefusal(int earlierFailures, Instant now) {
    return now.plus(REFUSED.delay(earlierFailures));
  }

  static Instant afterOutage(int earlierFailures, Instant now) {
    return now.plus(UNAVAILABLE.delay(earlierFailures));
  }
}
