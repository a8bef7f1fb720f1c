package network.mandala.cli.spore;

import network.mandala.identity.InvalidKey;
import network.mandala.identity.spore.SporePublicKey;
import network.mandala.terminal.Failure;

/** Reads the value of --public-key. Errors never quote it, since it could be a private key. */
final class PublicKeyArgument {
  private PublicKeyArgument() {}

  static SporePublicKey parse(String text) {
    try {
      return SporePublicKey.parseExported(text);
    } catch (InvalidKey e) {
      throw new Failure(
          "--public-key is invalid: %s. An Ed25519 public key in PEM works too: --public-key \"$(cat public.pem)\""
              .formatted(e.getMessage()),
          e);
    }
  }
}
