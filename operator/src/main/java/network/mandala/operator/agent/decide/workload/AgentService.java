package network.mandala.operator.agent.decide.workload;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import java.util.ArrayList;
import java.util.List;
import network.mandala.crds.agent.AgentActivity;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.agent.decide.observed.AgentNames;
import network.mandala.operator.project.EgressPolicies;
import network.mandala.operator.reconcile.Labels;

/**
 * The Services of an agent and its frontend. Port 80 maps to the first container port.
 *
 * <p>Calls within a project reach the access proxy through the agent's own Service, which so keeps
 * its address. Free public agents are called directly, because their first port need not speak
 * HTTP.
 */
public final class AgentService {

  /** The name of port 80, which routes use. */
  static final String HTTP = AgentActivity.SERVICE_PORT_NAME;

  static final int HTTP_PORT = 80;

  private AgentService() {}

  public static Service desired(AgentNames agent, List<Integer> ports) {
    return service(agent, agent.name(), Labels.COMPONENT_AGENT, ports(ports));
  }

  /**
   * Kubernetes gives no endpoints to a port whose target the pods lack. So the first port has only
   * those of {@link ActivatorObjects#internalSlice}, while the other ports still lead to the pods,
   * and the activator still learns which pods are ready.
   */
  public static Service throughActivator(AgentNames agent, List<Integer> ports) {
    var service = desired(agent, ports);
    var first = namesOfFirst(ports);
    service.getSpec().getPorts().stream()
        .filter(port -> first.contains(port.getName()))
        .forEach(port -> port.setTargetPort(new IntOrString("activator")));
    service.getMetadata().getLabels().put(LabelKeys.ACTIVITY, AgentActivity.YES);
    service.getMetadata().getLabels().put(LabelKeys.POD_PORT, ports.getFirst().toString());
    return service;
  }

  /** The names of the Service's ports that stand for the first container port. */
  static List<String> namesOfFirst(List<Integer> ports) {
    return ports.getFirst() == HTTP_PORT
        ? List.of(HTTP)
        : List.of(HTTP, "port-" + ports.getFirst());
  }

  public static Service ofFrontend(AgentNames agent) {
    return service(
        agent,
        agent.frontend(),
        Labels.COMPONENT_FRONTEND,
        List.of(port(HTTP, HTTP_PORT, FrontendDeployment.PORT)));
  }

  static Service ofEgressProxy(AgentNames agent) {
    int port = EgressPolicies.PROXY_PORT;
    return service(
        agent,
        agent.egressService(),
        PodLabels.COMPONENT_EGRESS,
        List.of(port("proxy", port, port), port("probe", port + 1, port + 1)));
  }

  private static Service service(
      AgentNames agent, String name, String component, List<ServicePort> ports) {
    return new ServiceBuilder()
        .withMetadata(agent.metadata(name))
        .withNewSpec()
        .withType("ClusterIP")
        .withSelector(agent.selector(component))
        .withPorts(ports)
        .endSpec()
        .build();
  }

  private static List<ServicePort> ports(List<Integer> declared) {
    var ports = new ArrayList<ServicePort>();
    ports.add(port(HTTP, HTTP_PORT, declared.getFirst()));
    declared.stream()
        .distinct()
        .filter(port -> port != HTTP_PORT)
        .forEach(port -> ports.add(port("port-" + port, port, port)));
    return ports;
  }

  private static ServicePort port(String name, int port, int target) {
    return new ServicePortBuilder()
        .withName(name)
        .withProtocol("TCP")
        .withPort(port)
        .withNewTargetPort(target)
        .build();
  }
}
