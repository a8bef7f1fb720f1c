package network.mandala.bridge.console;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import network.mandala.identity.Sha256;

/** A session's token or a link's code: 256 random bits, of which only the hash is stored. */
record Secret(String text) {
  static Secret random(String prefix, SecureRandom random) {
    var bytes = new byte[32];
    random.nextBytes(bytes);
    return new Secret(prefix + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes));
  }

  byte[] hash() {
    return Sha256.of(text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public String toString() {
    return "***";
  }
}
