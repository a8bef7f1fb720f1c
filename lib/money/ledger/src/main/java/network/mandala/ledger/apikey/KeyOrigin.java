package network.mandala.ledger.apikey;

import java.time.Instant;

/**
 * Who makes an API key, and with what it ends.
 *
 * @param createdBy empty: the installation
 * @param parent an identity key or {@code token:ID}; empty: the key belongs to the project
 * @param parentExpiresAt null: never
 */
public record KeyOrigin(String createdBy, String parent, Instant parentExpiresAt) {
  public static final KeyOrigin INSTALLATION = new KeyOrigin("", "", null);

  /** The earlier of the parent's expiry and the key's own. Null means never. */
  Instant limit(Instant expiresAt) {
    return expiresAt == null || (parentExpiresAt != null && parentExpiresAt.isBefore(expiresAt))
        ? parentExpiresAt
        : expiresAt;
  }
}
