package network.mandala.inference.relay;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Where relays are looked for, and which are kept.
 *
 * @param aggregators URLs of relay lists
 * @param trust score adjustments by URL
 * @param privateAddresses non-public ranges that may be contacted
 */
public record DiscoverySettings(
    List<String> bootstrap,
    List<URI> aggregators,
    Map<String, Double> trust,
    double minScore,
    int maxResults,
    List<String> privateAddresses) {
  public static final String DEFAULT_BOOTSTRAP =
      "wss://relay.damus.io,wss://relay.snort.social,wss://eden.nostr.land,"
          + "wss://relay.nostr.info,wss://rbr.bio";
  public static final String DEFAULT_AGGREGATORS =
      "https://rbr.bio/relays.json,https://relays.nostr.info/relays.json";

  /** Parses URL=SCORE, at the last equals sign because a URL may contain one. */
  public static Optional<Map.Entry<String, Double>> parseTrust(String entry) {
    int sign = entry.lastIndexOf('=');
    var score = entry.substring(sign + 1);
    return sign > 0 && score.matches("-?\\d{1,6}(\\.\\d{1,6})?")
        ? Optional.of(Map.entry(entry.substring(0, sign), Double.valueOf(score)))
        : Optional.empty();
  }
}
