package network.mandala.model;

/** A file is not a model that can be served. The message says why. */
public final class InvalidModel extends RuntimeException {
  InvalidModel(String message) {
    super(message);
  }
}
