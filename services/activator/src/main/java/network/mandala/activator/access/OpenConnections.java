package network.mandala.activator.access;

import io.vertx.core.http.HttpConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Bounds a listener's connections that carry no request, such as those that never finish a head.
 * The oldest makes room for a new one, so nobody can keep others out by holding many.
 */
final class OpenConnections {
  private static final int MAX_UNUSED = 1_000;

  /** Longer than ingress controllers keep an unused connection: Traefik 90 s, nginx 60 s. */
  private static final Duration LONGEST_UNUSED = Duration.ofMinutes(2);

  private final Clock clock;
  private final Map<HttpConnection, Integer> requests = new HashMap<>();
  private final SequencedMap<HttpConnection, Instant> unusedSince = new LinkedHashMap<>();

  OpenConnections(Clock clock) {
    this.clock = clock;
  }

  void opened(HttpConnection connection) {
    Channels.readInSmallPieces(connection);
    connection.closeHandler(_ -> unusedSince.remove(connection));
    markUnused(connection);
  }

  void requestBegan(HttpConnection connection) {
    unusedSince.remove(connection);
    requests.merge(connection, 1, Integer::sum);
  }

  void requestEnded(HttpConnection connection) {
    if (requests.computeIfPresent(connection, (_, count) -> count == 1 ? null : count - 1) == null
        && Channels.of(connection).isOpen()) {
      markUnused(connection);
    }
  }

  void closeLongUnused() {
    var limit = clock.instant().minus(LONGEST_UNUSED);
    while (!unusedSince.isEmpty() && unusedSince.firstEntry().getValue().isBefore(limit)) {
      closeOldest();
    }
  }

  private void markUnused(HttpConnection connection) {
    unusedSince.putLast(connection, clock.instant());
    if (unusedSince.size() > MAX_UNUSED) {
      closeOldest();
    }
  }

  private void closeOldest() {
    Channels.abort(Channels.of(unusedSince.pollFirstEntry().getKey()));
  }
}
