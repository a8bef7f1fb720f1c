package network.mandala.network.directory;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import network.mandala.network.query.QueryClient;
import network.mandala.network.query.QueryFailed;
import network.mandala.network.query.QueryServer;
import network.mandala.p2p.PeerId;

/**
 * When this peer first saw an announcement of each provider, by its own clock. The provider's key
 * is at least that old, whatever anybody says. Thread-safe.
 */
public final class Sightings {
  /** The type of the query that {@link #share} answers. */
  public static final String QUERY = "list_sightings";

  static final int MAX_PROVIDERS = 2000;
  private static final Duration RETENTION = Duration.ofDays(365);

  /** The first and the last sighting, in Unix seconds. */
  public record Span(long firstSeconds, long lastSeconds) {
    private Span union(Span other) {
      return new Span(
          Math.min(firstSeconds, other.firstSeconds), Math.max(lastSeconds, other.lastSeconds));
    }
  }

  private final Map<PeerId, Span> spans = new HashMap<>();
  private final InstantSource clock;

  public Sightings(InstantSource clock) {
    this.clock = clock;
  }

  /** Call it only for an announcement whose signature has been checked. */
  void record(PeerId provider) {
    long now = clock.instant().getEpochSecond();
    addAll(Map.of(provider, new Span(now, now)));
  }

  /** Takes in this peer's own earlier sightings. Never pass it another peer's. */
  public synchronized void addAll(Map<PeerId, Span> earlier) {
    earlier.forEach((provider, span) -> spans.merge(provider, span, Span::union));
    if (spans.size() > MAX_PROVIDERS) {
      makeRoom();
    }
  }

  /** Those seen for the shortest time go, so that a flood of new keys costs no provider its age. */
  private void makeRoom() {
    long oldest = clock.instant().minus(RETENTION).getEpochSecond();
    spans.values().removeIf(span -> span.lastSeconds < oldest);
    spans.entrySet().stream()
        .sorted(
            Map.Entry.comparingByValue(
                Comparator.comparingLong((Span span) -> span.firstSeconds - span.lastSeconds)
                    .thenComparingLong(Span::firstSeconds)))
        .skip(MAX_PROVIDERS * 9L / 10)
        .map(Map.Entry::getKey)
        .toList()
        .forEach(spans::remove);
  }

  public synchronized Map<PeerId, Span> snapshot() {
    return Map.copyOf(spans);
  }

  /** Answers {@link #QUERY}. */
  public ObjectNode share() {
    var response = QueryServer.response("sighting_list");
    var firstSeen = response.putObject("first_seen");
    snapshot().forEach((provider, span) -> firstSeen.put(provider.text(), span.firstSeconds));
    return response;
  }

  /** When another peer says that it first saw each provider. Impossible times are left out. */
  public static Map<PeerId, Instant> ask(QueryClient witness, Instant now, Duration timeout)
      throws QueryFailed, InterruptedException {
    return read(witness.ask(QueryClient.query(QUERY), timeout), now);
  }

  static Map<PeerId, Instant> read(ObjectNode response, Instant now) {
    var firstSeen = new HashMap<PeerId, Instant>();
    for (var entry : response.path("first_seen").properties()) {
      long seconds = entry.getValue().canConvertToLong() ? entry.getValue().asLong() : 0;
      if (PeerId.isValid(entry.getKey()) && seconds > 0 && seconds <= now.getEpochSecond()) {
        firstSeen.put(new PeerId(entry.getKey()), Instant.ofEpochSecond(seconds));
      }
    }
    return firstSeen;
  }
}
