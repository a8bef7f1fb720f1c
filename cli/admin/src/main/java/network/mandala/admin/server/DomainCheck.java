package network.mandala.admin.server;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mandala.terminal.Failure;

/**
 * Whether a domain leads to this machine, as the certificate authority will expect.
 *
 * @param resolver the addresses of a name; none if it does not exist
 * @param own the addresses of this machine's interfaces
 */
record DomainCheck(Function<String, List<InetAddress>> resolver, Set<InetAddress> own) {

  static DomainCheck ofThisMachine() {
    try {
      return new DomainCheck(
          DomainCheck::resolve,
          NetworkInterface.networkInterfaces()
              .flatMap(NetworkInterface::inetAddresses)
              .collect(Collectors.toSet()));
    } catch (SocketException e) {
      throw new Failure("cannot list the addresses of this machine: " + Failure.words(e), e);
    }
  }

  /**
   * Returns the address of the installation's hosts, or fails.
   *
   * @param publicAddress counts as this machine's; may be empty
   */
  String requireAddress(String domain, String publicAddress) {
    var address = requireHost("bridge." + domain, "*." + domain, publicAddress);
    requireHost("agent.project." + domain, "*." + domain, publicAddress);
    // A machine that is named after the domain finds that name in /etc/hosts, not in DNS.
    var apex = resolver.apply(domain);
    if (apex.isEmpty() || !apex.stream().allMatch(InetAddress::isLoopbackAddress)) {
      requireHost(domain, domain, publicAddress);
    }
    return address;
  }

  private String requireHost(String host, String record, String publicAddress) {
    var addresses = resolver.apply(host);
    if (addresses.isEmpty()) {
      throw new Failure(
          "%s does not resolve: create an A record for %s with this machine's public address"
              .formatted(host, record));
    }
    for (var address : addresses) {
      var text = address.getHostAddress();
      if (!(address instanceof Inet4Address)) {
        throw new Failure(
            "%s has an IPv6 address, and a server answers only on IPv4: remove the AAAA record for %s"
                .formatted(host, record));
      }
      if (address.isLoopbackAddress() || !(own.contains(address) || text.equals(publicAddress))) {
        throw new Failure(
            "%s resolves to %s, which is not a public address of this machine: correct the A record for %s, or pass --public-address if NAT leads from there to here"
                .formatted(host, text, record));
      }
    }
    return addresses.getFirst().getHostAddress();
  }

  private static List<InetAddress> resolve(String host) {
    try {
      return List.of(InetAddress.getAllByName(host));
    } catch (UnknownHostException e) {
      return List.of();
    }
  }
}
