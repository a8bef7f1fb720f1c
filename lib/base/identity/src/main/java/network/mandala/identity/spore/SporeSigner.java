package network.mandala.identity.spore;

/** Signs bundles and their SBOMs with one Ed25519 key, which may be kept elsewhere. */
public interface SporeSigner {
  SporePublicKey publicKey();

  /** Returns a valid 64-byte signature of the whole message, as in RFC 8032, or throws. */
  byte[] sign(byte[] message);
}
