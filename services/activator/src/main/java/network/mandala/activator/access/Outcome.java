package network.mandala.activator.access;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;

/** How a request ended, as a metric label. */
public enum Outcome {
  PASSED,
  TURNED_AWAY,
  UNPAID,
  BLOCKED,
  OVER_SHARE,
  UNKNOWN_HOST,
  /** No known pod has the source address of a call within a project. */
  UNKNOWN_CALLER,
  MALFORMED,
  FAILED,
  PROTECTED,
  UNUSED,
  /** For a missing or wrong credential. */
  UNAUTHENTICATED,
  PAYMENT_REQUIRED,
  /** After too many wrong credentials. */
  THROTTLED,
  /** The bridge did not answer. */
  UNCHECKED,
  /** By the proxy itself: a step of a sign-in, a handshake or a preflight. */
  ANSWERED,
  /** The caller hung up. */
  LEFT;

  public Counter counter(MeterRegistry metrics) {
    return metrics.counter("mandala.activator.requests", "result", name().toLowerCase(Locale.ROOT));
  }
}
