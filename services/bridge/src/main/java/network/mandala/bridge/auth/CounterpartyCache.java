package network.mandala.bridge.auth;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.Optional;
import network.mandala.identity.PublicKey;
import network.mandala.identity.bsv.Counterparty;
import network.mandala.identity.bsv.WalletKey;

/**
 * Caches shared secrets by identity key. Deriving one takes two curve multiplications, as much as
 * the rest of the verification.
 */
final class CounterpartyCache {
  private static final int MOST = 10_000;

  private final WalletKey node;
  private final Cache<String, Counterparty> known = Caffeine.newBuilder().maximumSize(MOST).build();

  CounterpartyCache(WalletKey node) {
    this.node = node;
  }

  /** By an identity key as it was written in a request. */
  Optional<Counterparty> find(String hex) {
    return Optional.ofNullable(known.getIfPresent(hex));
  }

  /** Call only after the session is verified, so anonymous callers cannot evict entries. */
  Counterparty add(PublicKey peer) {
    var party = node.with(peer);
    known.put(peer.hex(), party);
    return party;
  }
}
