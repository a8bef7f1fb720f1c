package network.mandala.runtime;

import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * Guards against SSRF: untrusted URLs may reach only public addresses. Private, loopback,
 * link-local, metadata and translated addresses are refused unless the provider allows them.
 */
public final class AddressRules {

  private static final List<AddressRange> REFUSED =
      Stream.of(
              "0.0.0.0/8",
              "10.0.0.0/8",
              "100.64.0.0/10",
              "127.0.0.0/8",
              "169.254.0.0/16",
              "172.16.0.0/12",
              "192.0.0.0/24",
              "192.0.2.0/24",
              "192.88.99.0/24",
              "192.168.0.0/16",
              "198.18.0.0/15",
              "198.51.100.0/24",
              "203.0.113.0/24",
              "224.0.0.0/3",
              // Azure's platform endpoint, which looks public.
              "168.63.129.16/32",
              "::/96",
              "64:ff9b::/96",
              "64:ff9b:1::/48",
              "100::/64",
              "2001::/23",
              "2001:db8::/32",
              "2002::/16",
              "3fff::/20",
              "fc00::/7",
              "fe80::/9",
              "ff00::/8")
          .map(AddressRange::parse)
          .toList();

  private final List<AddressRange> allowed;
  private final List<AddressRange> refused;

  /**
   * @param allowed ranges that may be called although they are not public, such as {@code
   *     10.1.0.0/16}
   * @throws IllegalArgumentException if a range is malformed
   */
  public AddressRules(List<String> allowed) {
    this(allowed, List.of());
  }

  /**
   * @param denied ranges that count as not public, such as those of the provider's nodes
   */
  public AddressRules(List<String> allowed, List<String> denied) {
    this.allowed = allowed.stream().map(AddressRange::parse).toList();
    this.refused =
        Stream.concat(REFUSED.stream(), denied.stream().map(AddressRange::parse)).toList();
  }

  public boolean mayCall(InetAddress address) {
    return allowed.stream().anyMatch(range -> range.contains(address))
        || refused.stream().noneMatch(range -> range.contains(address));
  }
}
