package network.mandala.bridge.limit;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * A bounded set of token buckets by name. Idle ones are evicted, which equals a full bucket.
 * Thread-safe.
 */
final class Buckets {
  private static final int MOST = 100_000;

  private final Rate rate;
  private final LongSupplier nanos;
  private final Cache<String, Bucket> buckets = Caffeine.newBuilder().maximumSize(MOST).build();

  Buckets(Rate rate, LongSupplier nanos) {
    this.rate = rate;
    this.nanos = nanos;
  }

  /** Empty if a token was taken; otherwise the seconds to wait. */
  OptionalLong take(String name) {
    if (rate.unlimited()) {
      return OptionalLong.empty();
    }
    var wait = new long[1];
    buckets
        .asMap()
        .compute(
            name,
            (key, known) -> {
              long now = nanos.getAsLong();
              var bucket = known == null ? Bucket.full(rate, now) : known;
              wait[0] = bucket.has(rate, now) ? 0 : bucket.secondsUntilNext(rate, now);
              return bucket.take(rate, now);
            });
    return wait[0] == 0 ? OptionalLong.empty() : OptionalLong.of(wait[0]);
  }
}
