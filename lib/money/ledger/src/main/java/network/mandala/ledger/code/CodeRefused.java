package network.mandala.ledger.code;

/** A code cannot be used or revoked. The message is for its holder, and never contains the code. */
public final class CodeRefused extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Why it is refused. */
  public enum Reason {
    MALFORMED,
    UNKNOWN,
    /** Used, expired or revoked. */
    UNUSABLE
  }

  private final Reason reason;

  CodeRefused(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
