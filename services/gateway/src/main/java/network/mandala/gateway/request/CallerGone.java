package network.mandala.gateway.request;

/** The client has disconnected, so the runner can stop. */
public final class CallerGone extends RuntimeException {
  public CallerGone(Throwable cause) {
    super("the client disconnected", cause, false, false);
  }
}
