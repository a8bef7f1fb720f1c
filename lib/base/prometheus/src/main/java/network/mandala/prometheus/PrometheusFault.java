package network.mandala.prometheus;

/** A query failed. Series that were already read must be discarded. */
public final class PrometheusFault extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final Reason reason;

  /** What was wrong, as the value of a metric's label. */
  public enum Reason {
    /** There was no connection, or it broke. */
    UNREACHABLE("unreachable"),
    /** The response did not complete in time. */
    TIMEOUT("timeout"),
    /** The server rejected the query or the credentials. */
    REFUSED("refused"),
    /** The response is not valid for the Prometheus API. */
    MALFORMED("malformed"),
    /** The answer has more bytes or series than allowed. */
    TOO_LARGE("too_large"),
    /** The server warns that the response is incomplete. */
    PARTIAL("partial"),
    /** A sample is outside the queried time range. */
    WRONG_TIME("wrong_time"),
    /** The query budget is used up. */
    BUDGET("budget");

    private final String word;

    Reason(String word) {
      this.word = word;
    }

    public String word() {
      return word;
    }
  }

  public PrometheusFault(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  public PrometheusFault(Reason reason, String message, Throwable cause) {
    super(message, cause);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
