package network.mandala.runtime.http;

import java.net.InetAddress;
import java.util.List;
import network.mandala.runtime.AddressRange;

/** Finds the client's address. X-Forwarded-For counts only from trusted proxies. */
final class TrustedProxies {
  private final List<AddressRange> trusted;

  TrustedProxies(List<String> cidrs) {
    trusted = cidrs.stream().map(AddressRange::parse).toList();
  }

  /**
   * The nearest address that is not one of our proxies.
   *
   * @param forwarded values of the header in their order, each with one or more addresses
   */
  String origin(String peer, List<String> forwarded) {
    var address = peer;
    var hops = String.join(",", forwarded).split(",", -1);
    for (int i = hops.length - 1; i >= 0 && isTrusted(address); i--) {
      var hop = hops[i].strip();
      if (!isAddress(hop)) {
        return address;
      }
      address = hop;
    }
    return address;
  }

  private boolean isTrusted(String address) {
    return isAddress(address)
        && trusted.stream().anyMatch(range -> range.contains(InetAddress.ofLiteral(address)));
  }

  private static boolean isAddress(String text) {
    try {
      InetAddress.ofLiteral(text);
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
