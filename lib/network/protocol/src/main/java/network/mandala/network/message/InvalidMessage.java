package network.mandala.network.message;

/** A message that is dropped. */
public final class InvalidMessage extends Exception {
  private static final long serialVersionUID = 1L;

  /** Why it is dropped. */
  public enum Reason {
    OVERSIZED,
    /** No JSON object, nested too deeply, or against its schema. */
    MALFORMED,
    UNKNOWN_TYPE,
    FORGED,
    /** Too old, expired, or dated in the future. */
    EXPIRED,
    REPLAYED,
    /** Over a rate limit, or this peer was too busy to read it. */
    THROTTLED;
  }

  private final Reason reason;

  /**
   * @param message repeats nothing of the message itself
   */
  public InvalidMessage(Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
