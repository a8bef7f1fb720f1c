package network.mandala.p2p;

/** A peer did not answer a request. */
public final class RequestFailed extends Exception {
  private static final long serialVersionUID = 1L;

  /** Why not. */
  public enum Reason {
    /** There is no connection, so nothing was sent. */
    UNREACHABLE,
    /** The peer does not speak the protocol. */
    UNSUPPORTED,
    /** It timed out or broke off. The peer may have got the request. */
    NO_RESPONSE
  }

  private final Reason reason;

  public RequestFailed(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
