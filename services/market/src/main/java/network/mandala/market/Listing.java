package network.mandala.market;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import network.mandala.network.directory.Sightings;
import network.mandala.network.message.ProviderAnnouncement;
import network.mandala.p2p.PeerId;

/** What the bridge tells anybody about the network: how to enter it, and who else hosts agents. */
record Listing(List<String> addresses, List<String> bootstrapPeers, List<Provider> providers) {
  static final int MAX_PROVIDERS = 50;

  /** It becomes a link, so it has no path and no user name that could pose as the host. */
  private static final Pattern BRIDGE_URL = Pattern.compile("https://[A-Za-z0-9.-]+(:\\d{1,5})?");

  record Provider(String name, String region, String bridgeUrl, String peerId) {}

  /** Those known longest come first, so that a flood of new keys pushes nobody out. Pure. */
  static Listing of(
      PeerId own,
      MarketConfig.Peering peering,
      List<ProviderAnnouncement> announced,
      Map<PeerId, Sightings.Span> seen) {
    var providers =
        announced.stream()
            .filter(it -> !it.author().equals(own) && it.offering().hostsAgents())
            .filter(it -> BRIDGE_URL.matcher(it.offering().bridgeUrl()).matches())
            .sorted(
                Comparator.comparingLong(
                    it ->
                        seen.containsKey(it.author())
                            ? seen.get(it.author()).firstSeconds()
                            : Long.MAX_VALUE))
            .limit(peering.listsProviders() ? MAX_PROVIDERS : 0)
            .map(
                it ->
                    new Provider(
                        it.offering().name(),
                        it.offering().region(),
                        it.offering().bridgeUrl(),
                        it.author().text()))
            .toList();
    return new Listing(
        peering.announceAddresses().stream()
            .map(address -> address.contains("/p2p/") ? address : address + "/p2p/" + own.text())
            .toList(),
        peering.bootstrapPeers(),
        providers);
  }
}
