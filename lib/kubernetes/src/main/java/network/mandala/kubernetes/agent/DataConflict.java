package network.mandala.kubernetes.agent;

/** A request does not fit the agent's data. The message is for the tenant. */
public final class DataConflict extends RuntimeException {
  private static final long serialVersionUID = 1L;

  DataConflict(String message) {
    super(message);
  }
}
