package network.mandala.lightning;

/** LND did not answer, or refused the request. It says nothing about a payment. */
public final class LndUnavailable extends RuntimeException {
  LndUnavailable(String message) {
    super(message);
  }

  LndUnavailable(String message, Throwable cause) {
    super(message, cause);
  }
}
