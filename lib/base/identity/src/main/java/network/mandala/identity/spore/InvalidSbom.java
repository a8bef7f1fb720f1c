package network.mandala.identity.spore;

/** An SBOM, or its attestation, is not taken. The message says why. */
public final class InvalidSbom extends RuntimeException {
  InvalidSbom(String message) {
    super(message);
  }
}
