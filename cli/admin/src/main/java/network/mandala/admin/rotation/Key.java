package network.mandala.admin.rotation;

import java.util.Locale;

/** The keys that the chart generates. */
enum Key {
  INSTALLATION(
      "mandala-node-key",
      "Tenants must accept the new key with: mandala login --remote URL --trust-new-node"),
  JOB_RECEIPTS("mandala-receipt-key", "New job receipts name another public key"),
  GATEWAY("mandala-gateway-key", "Routers and peers must get the new key"),
  NETWORK(
      "mandala-network-key",
      "You become a new peer, without reputation, and tenants must accept it"),
  SESSIONS("mandala-bridge-session", "Clients begin new sessions automatically"),
  /** Backups omit it, because no stored data depends on it. */
  ACCESS("mandala-access", "Agents with members or a price can answer 503 during the restarts"),
  DATABASE(
      "mandala-ledger", "Requests that need the ledger can fail until their process has restarted"),
  REGISTRY(
      "mandala-registry-token",
      "Pushes and pulls fail until the operator has issued new credentials"),
  REGISTRY_UPLOADS("mandala-registry", "Pushes in progress fail");

  final String secret;
  final String effect;

  Key(String secret, String effect) {
    this.secret = secret;
    this.effect = effect;
  }

  /** Whether others know the installation by it, so that backups hold it. */
  boolean isIdentity() {
    return switch (this) {
      case INSTALLATION, JOB_RECEIPTS, GATEWAY, NETWORK -> true;
      case SESSIONS, ACCESS, DATABASE, REGISTRY, REGISTRY_UPLOADS -> false;
    };
  }

  /** As it is typed. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
