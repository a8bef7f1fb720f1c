package network.mandala.admin.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HostIP;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRuleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mandala.crds.agent.Visibility;
import network.mandala.crds.metadata.LabelKeys;

/**
 * Starts an agent on the node of a neighbor, and lets it try the {@link ForbiddenTargets}. The
 * neighbor tries them too, with its egress opened, to show that they answer.
 *
 * @param namespace the installation's
 */
record IsolationCheck(KubernetesClient client, String namespace, Tenant neighbor, Waiter waiter) {
  private static final String PROBE = "probe";
  private static final String PEER = "peer";
  private static final String HOSTNAME = "kubernetes.io/hostname";

  /**
   * Returns what was proved.
   *
   * @param onNodesWith makes another project, whose pods run on nodes with these labels
   */
  String run(Function<Map<String, String>, Tenant> onNodesWith) {
    neighbor.pushServer(PEER, Visibility.PRIVATE);
    waiter.await(() -> neighbor.readiness(PEER));
    // Only now, because a tenant's program does not start while its pod's egress is open.
    allowEgress(neighbor, PEER, new NetworkPolicyEgressRule());
    var pod = neighborsPod();
    var node = nodeOf(pod);
    int kubeletPort = node.getStatus().getDaemonEndpoints().getKubeletEndpoint().getPort();
    var service = "mandala-token.%s.svc".formatted(namespace);
    var targets =
        ForbiddenTargets.of(
            ask(
                neighbor,
                PEER,
                List.of("addresses", service, String.valueOf(kubeletPort)),
                ForbiddenTargets::resolved),
            pod.getStatus().getHostIPs().stream().map(HostIP::getIp).toList(),
            kubeletPort);

    var tenant = onNodesWith.apply(Map.of(HOSTNAME, node.getMetadata().getLabels().get(HOSTNAME)));
    allowEgress(tenant, PROBE, toNeighbor());
    tenant.pushServer(PEER, Visibility.PRIVATE);
    tenant.push(PROBE, tenant.sources().probe(targets.addresses()));
    var control = ask(neighbor, PEER, action(targets, "reach"), targets::listening);
    waiter.await(() -> tenant.readiness(PEER));
    waiter.await(() -> tenant.readiness(PROBE));
    var ownProject = "%s.%s.svc:80".formatted(PEER, tenant.namespace());
    return waiter.await(
        () ->
            new Probe(tenant.project(), PROBE)
                .run(
                    action(targets, "reachAgain", ownProject),
                    seen -> targets.judge(control, seen, ownProject)));
  }

  private static List<String> action(ForbiddenTargets targets, String... words) {
    return Stream.concat(Stream.of(words), targets.addresses().stream()).toList();
  }

  /** Returns the first result that passes. */
  private JsonNode ask(
      Tenant tenant, String agent, List<String> action, Function<JsonNode, Verdict> judge) {
    var last = new AtomicReference<JsonNode>();
    waiter.await(
        () ->
            new Probe(tenant.project(), agent)
                .run(action, seen -> judge.apply(last.updateAndGet(_ -> seen))));
    return last.get();
  }

  private Pod neighborsPod() {
    var pods = client.pods().inNamespace(neighbor.namespace()).withLabel(LabelKeys.AGENT, PEER);
    return pods.list().getItems().stream()
        .filter(Readiness::isPodReady)
        .findFirst()
        .orElseThrow(() -> new CheckFailed("The neighbor's pod has ended.", "Run it again."));
  }

  /** By a list, which is all that helm test may ask for. */
  private Node nodeOf(Pod pod) {
    var name = pod.getSpec().getNodeName();
    return client.nodes().withField("metadata.name", name).list().getItems().getFirst();
  }

  /** Leaves only the neighbor's ingress policy between the two. */
  private NetworkPolicyEgressRule toNeighbor() {
    return new NetworkPolicyEgressRuleBuilder()
        .addNewTo()
        .withNewNamespaceSelector()
        .withMatchLabels(Map.of("kubernetes.io/metadata.name", neighbor.namespace()))
        .endNamespaceSelector()
        .endTo()
        .build();
  }

  private void allowEgress(Tenant tenant, String agent, NetworkPolicyEgressRule rule) {
    client
        .resource(
            new NetworkPolicyBuilder()
                .withNewMetadata()
                .withNamespace(tenant.namespace())
                .withName("doctor")
                .endMetadata()
                .withNewSpec()
                .withNewPodSelector()
                .withMatchLabels(Map.of(LabelKeys.AGENT, agent))
                .endPodSelector()
                .withPolicyTypes("Egress")
                .withEgress(rule)
                .endSpec()
                .build())
        .createOr(_ -> null); // It exists if the check has begun again.
  }
}
