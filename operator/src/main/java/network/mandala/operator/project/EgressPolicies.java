package network.mandala.operator.project;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.reconcile.Labels;

/**
 * The policies for agents with allowed hosts. Policies add up, so those that open the internet must
 * leave these pods out. Who may call a proxy is in a policy of its agent.
 */
public final class EgressPolicies {

  public static final int PROXY_PORT = 3128;

  private EgressPolicies() {}

  /**
   * @param agents the policy of other agents, whose egress the proxies get
   * @param closedAgents the same without the internet
   * @param closedForks that of forks without the internet
   */
  static Stream<NetworkPolicy> desired(
      NetworkPolicy agents, NetworkPolicy closedAgents, NetworkPolicy closedForks) {
    var proxies = only(agents, "egress-proxies", Labels.PROXY);
    proxies.getSpec().setIngress(List.of());
    narrowProject(proxies, "NotIn");
    return Stream.of(proxies, restricted(closedAgents, "NotIn"), restricted(closedForks, "In"));
  }

  static NetworkPolicy proxiesOfForks(NetworkPolicy forks) {
    var proxies = only(forks, "fork-egress-proxies", Labels.PROXY);
    proxies.getSpec().setIngress(List.of());
    narrowProject(proxies, "In");
    return proxies;
  }

  /**
   * Returns the policy without the pods that have one of these values of {@link LabelKeys#EGRESS}.
   */
  static NetworkPolicy except(NetworkPolicy policy, String... values) {
    return policy
        .edit()
        .editSpec()
        .withPodSelector(narrow(policy.getSpec().getPodSelector(), "NotIn", values))
        .endSpec()
        .build();
  }

  /** A proxy's other port stays closed, by which a new pod learns that this policy is enforced. */
  private static NetworkPolicy restricted(NetworkPolicy closed, String amongForks) {
    var policy = only(closed, "restricted-" + closed.getMetadata().getName(), Labels.RESTRICTED);
    var pods = narrowProject(policy, amongForks);
    return policy
        .edit()
        .editSpec()
        .addNewEgress()
        .addNewTo()
        .withPodSelector(narrow(pods, "In", Labels.PROXY))
        .endTo()
        .addNewPort()
        .withProtocol("TCP")
        .withNewPort(PROXY_PORT)
        .endPort()
        .endEgress()
        .endSpec()
        .build();
  }

  /**
   * Takes the proxies out of what the policy reaches in its project, and returns the pods of its
   * side.
   */
  private static LabelSelector narrowProject(NetworkPolicy policy, String amongForks) {
    var project =
        policy.getSpec().getEgress().stream()
            .flatMap(rule -> rule.getTo().stream())
            .filter(peer -> peer.getNamespaceSelector() == null && peer.getPodSelector() != null)
            .findFirst()
            .orElseThrow();
    // A fork runs a stranger's code.
    var pods =
        new LabelSelectorBuilder()
            .addNewMatchExpression()
            .withKey(LabelKeys.FORK)
            .withOperator(amongForks)
            .withValues("true")
            .endMatchExpression()
            .build();
    project.setPodSelector(narrow(pods, "NotIn", Labels.PROXY));
    return pods;
  }

  private static NetworkPolicy only(NetworkPolicy policy, String name, String value) {
    return policy
        .edit()
        .editMetadata()
        .withName(name)
        .endMetadata()
        .editSpec()
        .withPodSelector(narrow(policy.getSpec().getPodSelector(), "In", value))
        .endSpec()
        .build();
  }

  private static LabelSelector narrow(LabelSelector pods, String operator, String... values) {
    return pods.edit()
        .addNewMatchExpression()
        .withKey(LabelKeys.EGRESS)
        .withOperator(operator)
        .withValues(values)
        .endMatchExpression()
        .build();
  }
}
