package network.mandala.operator.project;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Evaluates NetworkPolicies for one pod, without any network. Supports numeric ports only. */
record PolicyEvaluator(List<NetworkPolicy> policies, Map<String, String> podLabels) {

  /** The other end of a connection. The namespace is empty if it is not a pod. */
  record Peer(String address, String namespace, Map<String, String> labels) {
    static Peer host(String address) {
      return new Peer(address, "", Map.of());
    }

    static Peer pod(String namespace, String app) {
      return new Peer("10.244.1.2", namespace, Map.of("k8s-app", app));
    }
  }

  boolean reaches(Peer peer, String protocol, int port) {
    return allows(
        "Egress",
        policy ->
            policy.getSpec().getEgress().stream()
                .anyMatch(
                    rule ->
                        hasPort(rule.getPorts(), protocol, port)
                            && hasPeer(policy, rule.getTo(), peer)));
  }

  boolean accepts(Peer peer, int port) {
    return allows(
        "Ingress",
        policy ->
            policy.getSpec().getIngress().stream()
                .anyMatch(
                    rule ->
                        hasPort(rule.getPorts(), "TCP", port)
                            && hasPeer(policy, rule.getFrom(), peer)));
  }

  private boolean allows(String type, Predicate<NetworkPolicy> allowing) {
    var applying =
        policies.stream()
            .filter(policy -> policy.getSpec().getPolicyTypes().contains(type))
            .filter(policy -> selects(policy.getSpec().getPodSelector(), podLabels))
            .toList();
    return applying.isEmpty() || applying.stream().anyMatch(allowing);
  }

  private static boolean hasPort(List<NetworkPolicyPort> ports, String protocol, int port) {
    return ports.isEmpty()
        || ports.stream().anyMatch(it -> it.getProtocol().equals(protocol) && covers(it, port));
  }

  private static boolean covers(NetworkPolicyPort range, int port) {
    if (range.getPort() == null) {
      return true;
    }
    int first = range.getPort().getIntVal();
    return port >= first && port <= (range.getEndPort() == null ? first : range.getEndPort());
  }

  private static boolean hasPeer(NetworkPolicy policy, List<NetworkPolicyPeer> rules, Peer peer) {
    return rules.isEmpty() || rules.stream().anyMatch(rule -> matches(policy, rule, peer));
  }

  private static boolean matches(NetworkPolicy policy, NetworkPolicyPeer rule, Peer peer) {
    var block = rule.getIpBlock();
    if (block != null) {
      return contains(block.getCidr(), peer)
          && block.getExcept().stream().noneMatch(cidr -> contains(cidr, peer));
    }
    boolean inNamespace =
        rule.getNamespaceSelector() == null
            ? policy.getMetadata().getNamespace().equals(peer.namespace())
            : selects(
                rule.getNamespaceSelector(),
                Map.of("kubernetes.io/metadata.name", peer.namespace()));
    return !peer.namespace().isEmpty()
        && inNamespace
        && selects(rule.getPodSelector(), peer.labels());
  }

  private static boolean selects(LabelSelector selector, Map<String, String> labels) {
    return selector == null
        || (labels.entrySet().containsAll(selector.getMatchLabels().entrySet())
            && selector.getMatchExpressions().stream().allMatch(it -> holds(it, labels)));
  }

  private static boolean holds(LabelSelectorRequirement requirement, Map<String, String> labels) {
    boolean listed = requirement.getValues().contains(labels.get(requirement.getKey()));
    return switch (requirement.getOperator()) {
      case "In" -> listed;
      case "NotIn" -> !listed;
      case "DoesNotExist" -> !labels.containsKey(requirement.getKey());
      default -> throw new UnsupportedOperationException(requirement.getOperator());
    };
  }

  private static boolean contains(String cidr, Peer peer) {
    var parts = cidr.split("/", 2);
    var range = InetAddress.ofLiteral(parts[0]).getAddress();
    var address = InetAddress.ofLiteral(peer.address()).getAddress();
    int hostBits = range.length * 8 - Integer.parseInt(parts[1]);
    return range.length == address.length
        && new BigInteger(1, range).xor(new BigInteger(1, address)).bitLength() <= hostBits;
  }
}
