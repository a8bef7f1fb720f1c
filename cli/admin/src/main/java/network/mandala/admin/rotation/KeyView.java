package network.mandala.admin.rotation;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import network.mandala.cli.console.Table;
import network.mandala.identity.PrivateKey;
import network.mandala.identity.fedai.Ed25519PrivateKey;

/**
 * A key as it is shown, without its private half.
 *
 * @param state ready, unfinished, manual (the command refuses it) or unused
 * @param publicKey null unless tenants verify receipts with it
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record KeyView(String key, String secret, String state, String rotatedAt, String publicKey) {

  static KeyView of(Key key, KeySecret secret) {
    var state =
        secret.obstacle().isPresent() ? "manual" : secret.step() > 0 ? "unfinished" : "ready";
    var rotatedAt =
        secret
            .rotatedAt()
            .map(time -> Instant.parse(time).truncatedTo(ChronoUnit.SECONDS).toString());
    return new KeyView(
        key.toString(), secret.name(), state, rotatedAt.orElse(null), publicKey(key, secret));
  }

  /** The chart's Secret is not read: the part is turned off, or has a Secret of the provider's. */
  static KeyView unused(Key key) {
    return new KeyView(key.toString(), key.secret, "unused", null, null);
  }

  static String table(List<KeyView> keys) {
    var table = new Table("KEY", "SECRET", "STATE", "ROTATED", "PUBLIC KEY");
    keys.forEach(key -> table.row(key.key, key.secret, key.state, key.rotatedAt, key.publicKey));
    return table.toString();
  }

  private static String publicKey(Key key, KeySecret secret) {
    var text = secret.data().getOrDefault(KeyEdits.KEY, "").strip();
    return switch (key) {
      case INSTALLATION -> PrivateKey.parse(text).publicKey().hex();
      case JOB_RECEIPTS -> Ed25519PrivateKey.parse(text).publicKey().hex();
      case GATEWAY, NETWORK, SESSIONS, ACCESS, DATABASE, REGISTRY, REGISTRY_UPLOADS -> null;
    };
  }
}
