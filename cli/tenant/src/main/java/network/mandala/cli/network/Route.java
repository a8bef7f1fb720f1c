package network.mandala.cli.network;

import java.util.List;

/**
 * One way into the network.
 *
 * @param addresses empty for mDNS
 * @param words where it looks, to follow "no peer answers"
 */
record Route(List<String> addresses, String words) {
  private static final Route MDNS = new Route(List.of(), "by mDNS");

  /** In the order in which they are tried. Who names peers gets no others. */
  static List<Route> choose(List<String> named, List<String> remembered) {
    if (!named.isEmpty()) {
      return List.of(new Route(named, "at " + String.join(", ", named)));
    }
    return remembered.isEmpty()
        ? List.of(MDNS)
        : List.of(new Route(remembered, "at the addresses of last time"), MDNS);
  }

  boolean isMdns() {
    return addresses.isEmpty();
  }
}
