package network.mandala.mesh.message;

/** A message that is not taken. The text names each wrong member and its right form. */
public final class InvalidMessage extends RuntimeException {
  public InvalidMessage(String message) {
    super(message);
  }
}
