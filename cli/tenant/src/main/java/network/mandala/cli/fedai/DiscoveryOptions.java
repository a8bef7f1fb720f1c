package network.mandala.cli.fedai;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mandala.inference.relay.Discovery;
import network.mandala.inference.relay.DiscoverySettings;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Option;

/** The options of relay discovery. */
final class DiscoveryOptions {
  private static final int MAX = 1000;

  @Option(
      names = "--bootstrap",
      paramLabel = "URL",
      split = ",",
      defaultValue = DiscoverySettings.DEFAULT_BOOTSTRAP,
      description = "Initial relays, or none (default: five public ones).")
  private List<String> bootstrap;

  @Option(
      names = "--aggregators",
      paramLabel = "URL",
      split = ",",
      defaultValue = DiscoverySettings.DEFAULT_AGGREGATORS,
      description = "Relay lists to download, or none (default: two public ones).")
  private List<String> aggregators;

  @Option(
      names = "--trust-scores",
      paramLabel = "URL=SCORE",
      split = ",",
      description = "Added to a relay's score.")
  private List<String> trustScores = List.of();

  @Option(
      names = "--min-score",
      paramLabel = "N",
      defaultValue = "1",
      description = "Lowest score to keep (default ${DEFAULT-VALUE}).")
  private double minScore;

  @Option(
      names = "--max-results",
      paramLabel = "N",
      defaultValue = "25",
      description = "Most relays to keep (default ${DEFAULT-VALUE}).")
  private int maxResults;

  @Option(
      names = "--private-addresses",
      paramLabel = "CIDR",
      split = ",",
      description = "Non-public ranges that lists may be in.")
  private List<String> privateAddresses = List.of();

  /** Runs the discovery, and returns the manifest's record of it. */
  ObjectNode discover(Console console) {
    try (var discovery = new Discovery(settings(), Clock.systemUTC())) {
      var found = discovery.find();
      found.failures().forEach(console::progress);
      return discovery.json(found);
    } catch (IOException | IllegalArgumentException e) {
      throw new Failure("cannot discover relays: " + Failure.words(e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure("interrupted", e);
    }
  }

  private DiscoverySettings settings() {
    if (!(minScore >= 0 && minScore <= MAX) || maxResults < 1 || maxResults > MAX) {
      throw new Failure("--min-score must be 0 to 1000, and --max-results 1 to 1000");
    }
    if (!given(aggregators).allMatch(url -> url.matches("https?://[^\\s/]\\S*"))) {
      throw new Failure("--aggregators must be http or https URLs, or none");
    }
    var trust = new TreeMap<String, Double>();
    given(trustScores)
        .map(
            entry ->
                DiscoverySettings.parseTrust(entry)
                    .orElseThrow(
                        () -> new Failure("--trust-scores must be URL=SCORE, was " + entry)))
        .forEach(score -> trust.put(score.getKey(), score.getValue()));
    return new DiscoverySettings(
        given(bootstrap).toList(),
        given(aggregators).map(URI::create).toList(),
        trust,
        minScore,
        maxResults,
        privateAddresses);
  }

  private static Stream<String> given(List<String> words) {
    return words.stream()
        .map(String::strip)
        .filter(word -> !word.isEmpty() && !word.equals("none"));
  }
}
