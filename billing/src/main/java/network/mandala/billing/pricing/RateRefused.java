package network.mandala.billing.pricing;

/** A rate was not used; prices stay as they are. */
final class RateRefused extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The values of the metric's label. */
  enum Why {
    UNREACHABLE,
    INVALID,
    STALE,
    WILD
  }

  private final Why why;

  RateRefused(Why why, String message) {
    super(message);
    this.why = why;
  }

  Why why() {
    return why;
  }
}
