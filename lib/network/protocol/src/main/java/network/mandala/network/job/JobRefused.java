package network.mandala.network.job;

/** A provider does not take a job. The message is sent to the payer. */
public final class JobRefused extends Exception {
  private static final long serialVersionUID = 1L;

  /** Why not. The name is the {@code code} of the error response. */
  public enum Reason {
    INVALID_JOB,
    UNKNOWN_MODEL,
    UNKNOWN_PAYER,
    PRICE_TOO_LOW,
    INSUFFICIENT_FUNDS,
    REQUIREMENTS_NOT_MET,
    QUEUE_FULL,
    OVERLOADED,
    SHUTTING_DOWN
  }

  private final Reason reason;

  public JobRefused(Reason reason, String message) {
    // Most offers are refused by most providers, so there is no stack trace.
    super(message, null, false, false);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
