package network.mandala.ledger.apikey;

import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Caches key lookups for some seconds, during which a revoked key still works. Thread-safe. */
public final class VerifiedKeys {
  private static final Duration BELIEVED = Duration.ofSeconds(5);
  private static final int MOST = 10_000;

  private final ApiKeys keys;
  private final Clock clock;

  /** Indexed by hash, so no secret stays in memory. */
  private final Map<ByteBuffer, Known> known =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<ByteBuffer, Known> eldest) {
          return size() > MOST;
        }
      };

  /**
   * @param key null: there is none
   */
  private record Known(ApiKey key, Instant until) {}

  public VerifiedKeys(ApiKeys keys, Clock clock) {
    this.keys = keys;
    this.clock = clock;
  }

  /** The key of an open project, whatever its state. */
  public Optional<ApiKey> find(ApiKeySecret secret) {
    var hash = ByteBuffer.wrap(secret.hash());
    var now = clock.instant();
    Known earlier;
    synchronized (known) {
      earlier = known.get(hash);
    }
    if (earlier != null && now.isBefore(earlier.until())) {
      return Optional.ofNullable(earlier.key());
    }
    var found = keys.find(secret);
    synchronized (known) {
      known.remove(hash);
      known.put(hash, new Known(found.orElse(null), now.plus(BELIEVED)));
    }
    return found;
  }
}
