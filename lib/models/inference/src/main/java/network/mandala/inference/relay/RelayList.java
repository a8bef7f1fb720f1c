package network.mandala.inference.relay;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Parses and ranks relay lists in all known formats. Pure. */
final class RelayList {
  private static final ObjectMapper JSON =
      new ObjectMapper(
          JsonFactory.builder()
              .streamReadConstraints(
                  StreamReadConstraints.builder()
                      .maxNestingDepth(16)
                      .maxStringLength(10_000)
                      .build())
              .build());
  private static final int MAX = 10_000;
  private static final double MAX_SCORE = 1_000_000;
  private static final int MAX_TAGS = 20;
  private static final int MAX_TAG_LENGTH = 50;

  private final Map<String, Double> trust;

  /**
   * @param trust score adjustments by URL, which need not be normalized
   */
  RelayList(Map<String, Double> trust) {
    var normal = new LinkedHashMap<String, Double>();
    trust.forEach((url, score) -> RelayUrl.normal(url).ifPresent(key -> normal.put(key, score)));
    this.trust = normal;
  }

  /** Parses an untrusted list and skips invalid entries. */
  List<Relay> parse(byte[] json) throws IOException {
    var tree = list(JSON.readTree(json));
    var relays = new ArrayList<Relay>();
    if (tree.isArray()) {
      for (var entry : tree) {
        var url = entry.isTextual() ? entry : entry.path("url");
        add(relays, url.isTextual() ? url.asText() : "", entry);
      }
    } else if (tree.isObject()) {
      for (var entry : tree.properties()) {
        if (!entry.getValue().isBoolean() || entry.getValue().asBoolean()) {
          add(relays, entry.getKey(), entry.getValue());
        }
      }
    } else {
      throw new IOException("not a relay list");
    }
    return relays;
  }

  /** The list may be wrapped in an object. */
  private static JsonNode list(JsonNode tree) {
    return Stream.of("relays", "entries")
        .map(tree::path)
        .filter(JsonNode::isContainerNode)
        .findFirst()
        .orElse(tree);
  }

  private void add(List<Relay> relays, String url, JsonNode entry) {
    if (relays.size() < MAX) {
      RelayUrl.normal(url).ifPresent(normal -> relays.add(relay(normal, entry)));
    }
  }

  /** Relays of which only the URL is known. */
  List<Relay> named(Collection<String> urls) {
    return urls.stream()
        .flatMap(url -> RelayUrl.normal(url).stream())
        .map(url -> relay(url, JSON.missingNode()))
        .toList();
  }

  private Relay relay(String url, JsonNode entry) {
    var tags = new TreeSet<String>();
    for (var tag : entry.path("tags")) {
      if (tag.isTextual() && tag.asText().length() <= MAX_TAG_LENGTH && tags.size() < MAX_TAGS) {
        tags.add(tag.asText());
      }
    }
    return Relay.of(
        url,
        entry.path("read").asBoolean(true),
        entry.path("write").asBoolean(true),
        entry.path("score").isNumber() ? Math.min(MAX_SCORE, entry.path("score").asDouble()) : null,
        trust.getOrDefault(url, 0.0),
        tags,
        positive(entry.path("latencyMs")),
        positive(entry.path("lastSeenMs")));
  }

  private static double positive(JsonNode number) {
    double value = number.asDouble(0);
    return Double.isFinite(value) ? Math.max(0, value) : 0;
  }

  /** The top relays, without duplicates. */
  static List<Relay> best(List<Relay> told, double minScore, int maxResults) {
    var merged = new LinkedHashMap<String, Relay>();
    told.forEach(relay -> merged.merge(relay.url(), relay, Relay::merge));
    return merged.values().stream()
        .filter(relay -> relay.score() >= minScore)
        .sorted(
            Comparator.comparingDouble(Relay::score)
                .thenComparingDouble(Relay::priority)
                .reversed())
        .limit(maxResults)
        .toList();
  }
}
