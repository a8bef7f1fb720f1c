package network.mandala.gateway.charging;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import network.mandala.gateway.pool.ServedModel;

/** A moving average of the duration of each model's calls. Thread-safe. */
final class RecentDurations {
  /** Callers choose model names, and a single runner may accept any. */
  private static final int MAX_MODELS = 1000;

  private static final int WEIGHT_OF_THE_PAST = 4;

  private record Key(Optional<String> owner, String model) {}

  private final Map<Key, Long> millis = new ConcurrentHashMap<>();

  void add(ServedModel model, long wallMillis) {
    if (millis.size() >= MAX_MODELS) {
      millis.clear();
    }
    millis.merge(
        new Key(model.owner(), model.id()),
        wallMillis,
        (past, latest) -> (past * WEIGHT_OF_THE_PAST + latest) / (WEIGHT_OF_THE_PAST + 1));
  }

  OptionalLong millis(ServedModel model) {
    var known = millis.get(new Key(model.owner(), model.id()));
    return known == null ? OptionalLong.empty() : OptionalLong.of(known);
  }
}
