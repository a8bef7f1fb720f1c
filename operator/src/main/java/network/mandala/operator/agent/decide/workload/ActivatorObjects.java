package network.mandala.operator.agent.decide.workload;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.util.List;
import java.util.Map;
import network.mandala.crds.agent.AgentActivity;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.agent.decide.observed.AgentNames;

/**
 * The objects that route an agent through the activator: a Service in the agent's namespace, since
 * an Ingress can name no other and an HTTPRoute would need a ReferenceGrant, and the Lease that
 * records the last request.
 *
 * <p>The Service has no selector, because Traefik refuses {@code ExternalName}. So the ingress
 * controller must connect to endpoints, and not to a Service's virtual address.
 */
public final class ActivatorObjects {

  /** Kubernetes leaves EndpointSlices of other managers alone. */
  public static final String SLICE_MANAGED_BY = "endpointslice.kubernetes.io/managed-by";

  public static final String SLICE_OF = "kubernetes.io/service-name";

  private static final int PORT = 80;

  private ActivatorObjects() {}

  public static Lease lease(AgentNames agent, int idleSeconds, Map<String, String> annotations) {
    var lease =
        new LeaseBuilder()
            .withMetadata(agent.metadata(agent.name()))
            .withNewSpec()
            .withLeaseDurationSeconds(idleSeconds)
            .endSpec()
            .build();
    lease.getMetadata().getLabels().put(LabelKeys.ACTIVITY, AgentActivity.YES);
    lease.getMetadata().setAnnotations(annotations);
    return lease;
  }

  /** Without a selector: no pod of the agent is behind it. */
  public static Service service(AgentNames agent) {
    return new ServiceBuilder()
        .withMetadata(agent.metadata(agent.activatorService()))
        .withNewSpec()
        .withType("ClusterIP")
        .addNewPort()
        .withName(AgentService.HTTP)
        .withProtocol("TCP")
        .withPort(PORT)
        .withNewTargetPort(PORT)
        .endPort()
        .endSpec()
        .build();
  }

  /** Leads to the activator's Service, at the port for public agents. */
  public static EndpointSlice slice(AgentNames agent, String address) {
    return slice(agent, address, PORT);
  }

  public static EndpointSlice slice(AgentNames agent, String address, int port) {
    var name = agent.activatorService();
    return slice(agent, name, name, address, List.of(address), List.of(AgentService.HTTP), port);
  }

  /**
   * Leads the first port of the agent's own Service to the activator's pods, since kube-proxy does
   * not follow an endpoint to another Service.
   *
   * @param address of the activator's Service, which decides the address family
   */
  public static EndpointSlice internalSlice(
      AgentNames agent, List<Integer> ports, String address, List<String> pods) {
    return slice(
        agent,
        agent.internalSlice(),
        agent.name(),
        address,
        pods.stream().filter(pod -> pod.contains(":") == address.contains(":")).toList(),
        AgentService.namesOfFirst(ports),
        AgentActivity.INTERNAL_PORT);
  }

  private static EndpointSlice slice(
      AgentNames agent,
      String name,
      String service,
      String family,
      List<String> addresses,
      List<String> portNames,
      int port) {
    var builder =
        new EndpointSliceBuilder()
            .withMetadata(agent.metadata(name))
            .withAddressType(family.contains(":") ? "IPv6" : "IPv4");
    for (var address : addresses) {
      builder
          .addNewEndpoint()
          .withAddresses(address)
          .withNewConditions()
          .withReady(true)
          .endConditions()
          .endEndpoint();
    }
    for (var portName : portNames) {
      builder.addNewPort().withName(portName).withProtocol("TCP").withPort(port).endPort();
    }
    var slice = builder.build();
    slice.getMetadata().getLabels().put(SLICE_OF, service);
    slice.getMetadata().getLabels().put(SLICE_MANAGED_BY, "mandala-operator");
    return slice;
  }
}
