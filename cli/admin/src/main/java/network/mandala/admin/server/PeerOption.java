package network.mandala.admin.server;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.admin.preflight.ChartValues;
import network.mandala.cli.network.PeerAddresses;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Option;

/** Turns {@code --peer} into the chart values of a market that other peers can dial. */
final class PeerOption {
  private static final String ENABLED = "network.enabled";
  private static final String PEERS = "network.bootstrapPeers";
  private static final String ANNOUNCED = "network.announceAddresses";
  private static final int MAX_PEERS = 16;

  // cluster/network.sh leads the first to the second.
  private static final int PORT = 4001;
  private static final int BUILT_IN_NODE_PORT = 30401;

  @Option(
      names = "--peer",
      paramLabel = "ADDRESS",
      description =
          "Join the open network at another provider's URL, or at a peer such as /dns4/HOST/tcp/4001; may be repeated. With self, start a network. With none, leave it.")
  private List<String> peers = List.of();

  /**
   * Returns the earlier answers, with these peers in place of the earlier ones. A URL is asked now,
   * so that no later run depends on its provider.
   *
   * @param own the provider's values file, which takes precedence
   */
  ChartValues choose(
      ChartValues earlier, ChartValues own, String domain, Distribution distribution) {
    if (peers.isEmpty()) {
      return earlier;
    }
    var chosen =
        peers.equals(List.of("none"))
            ? Map.of(ENABLED, false, PEERS, List.of())
            : joined(domain, distribution);
    var answers = earlier.with(chosen);
    for (var path : chosen.keySet()) {
      if (!own.at(path).isMissingNode() && !own.at(path).equals(answers.at(path))) {
        throw new Failure(
            "%s sets %s, and takes precedence: remove it there, or leave out --peer"
                .formatted(Server.VALUES, path));
      }
    }
    return answers;
  }

  private Map<String, ?> joined(String domain, Distribution distribution) {
    var addresses = peers.stream().flatMap(PeerOption::resolve).distinct().toList();
    if (addresses.size() > MAX_PEERS) {
      throw new Failure(
          "--peer names %d addresses: keep at most %d".formatted(addresses.size(), MAX_PEERS));
    }
    boolean isK3s = distribution == Distribution.K3S;
    return Map.ofEntries(
        Map.entry(ENABLED, true),
        Map.entry(PEERS, addresses),
        Map.entry(ANNOUNCED, List.of("/dns4/%s/tcp/%d".formatted(domain, PORT))),
        Map.entry("network.service.type", isK3s ? "LoadBalancer" : "NodePort"),
        Map.entry("network.service.port", PORT),
        Map.entry("network.service.nodePort", isK3s ? 0 : BUILT_IN_NODE_PORT));
  }

  /** The market trusts its bootstrap peers, so those that a provider names of others stay out. */
  private static Stream<String> resolve(String peer) {
    if (peer.equals("self")) {
      return Stream.empty();
    }
    if (PeerAddresses.isMultiaddress(peer)) {
      return Stream.of(peer);
    }
    if (!PeerAddresses.isUrl(peer)) {
      throw new Failure(
          "--peer needs a provider's URL such as https://bridge.example.com, an address such as /dns4/example.com/tcp/4001, self, or none by itself");
    }
    var addresses = PeerAddresses.load(peer).own();
    if (addresses.isEmpty()) {
      throw new Failure(
          peer + " is on a network, but no peer can dial it: pass another provider's URL");
    }
    return addresses.stream();
  }

  /** What a provider must do after joining. */
  static List<String> advice(ChartValues answers, String bridge) {
    return answers.at(ENABLED).asBoolean()
        ? List.of(
            "The market is on. Open TCP port %d to the internet, so that peers can dial it."
                .formatted(PORT),
            "Other providers join with: mandala server up --peer " + bridge,
            "See who is on the network: mandala providers list --bootstrap " + bridge)
        : List.of();
  }
}
