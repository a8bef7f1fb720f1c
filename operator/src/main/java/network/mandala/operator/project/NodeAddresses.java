package network.mandala.operator.project;

import io.fabric8.kubernetes.api.model.Node;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the addresses of nodes that the rule for the internet would open to tenants. Pure. */
final class NodeAddresses {
  private final List<Range> open;
  private final List<Range> closed;

  NodeAddresses(List<String> deniedCidrs) {
    open = ranges(Stream.of(ProjectPolicies.ALL_IPV4, ProjectPolicies.GLOBAL_IPV6));
    closed =
        ranges(
            Stream.of(ProjectPolicies.SPECIAL_IPV4, ProjectPolicies.SPECIAL_IPV6, deniedCidrs)
                .flatMap(List::stream));
  }

  /** Sorted ranges of one address each. */
  List<String> exposedBy(Stream<Node> nodes) {
    return nodes
        .flatMap(node -> Stream.ofNullable(node.getStatus()))
        .flatMap(status -> status.getAddresses().stream())
        .filter(address -> address.getType().endsWith("IP"))
        .flatMap(address -> parse(address.getAddress()).stream())
        .filter(address -> isIn(open, address) && !isIn(closed, address))
        .map(it -> it.getHostAddress() + (it instanceof Inet4Address ? "/32" : "/128"))
        .distinct()
        .sorted()
        .toList();
  }

  private static boolean isIn(List<Range> ranges, InetAddress address) {
    return ranges.stream().anyMatch(range -> range.contains(address.getAddress()));
  }

  /** The API server does not validate a node's addresses, and one must not break every policy. */
  private static Optional<InetAddress> parse(String address) {
    try {
      return Optional.of(InetAddress.ofLiteral(address.replaceFirst("%.*", "")));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static List<Range> ranges(Stream<String> cidrs) {
    return cidrs
        .map(cidr -> cidr.split("/", 2))
        .flatMap(
            cidr -> parse(cidr[0]).map(it -> new Range(it, Integer.parseInt(cidr[1]))).stream())
        .toList();
  }

  private record Range(InetAddress first, int prefixBits) {
    boolean contains(byte[] address) {
      var own = first.getAddress();
      return own.length == address.length
          && new BigInteger(1, own).xor(new BigInteger(1, address)).bitLength()
              <= own.length * Byte.SIZE - prefixBits;
    }
  }
}
