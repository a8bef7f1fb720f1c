package network.mandala.operator.project;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPortBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentActivity;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Egress;
import network.mandala.crds.project.Mail;
import network.mandala.crds.project.Namespaces;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.NetworkWait;

/**
 * A project's network policies: default deny, with these exceptions. Agents accept traffic from the
 * ingress controller, the activator and their namespace, and reach DNS, their namespace and public
 * addresses. Databases talk only within their namespace. Builds accept nothing, and reach DNS, the
 * registry, the token endpoint and public addresses. Pods of forks reach no other pod of the
 * project.
 */
final class ProjectPolicies {

  /**
   * Non-public IPv4 ranges (RFC 6890), including link-local, where cloud metadata services are.
   * Documentation ranges stay open: they lead nowhere, or to an intercepting proxy.
   */
  static final List<String> SPECIAL_IPV4 =
      List.of(
          "0.0.0.0/8",
          "10.0.0.0/8",
          "100.64.0.0/10",
          "127.0.0.0/8",
          // Azure's platform endpoint looks public, and serves the nodes' configuration.
          "168.63.129.16/32",
          "169.254.0.0/16",
          "172.16.0.0/12",
          "192.0.0.0/24",
          "192.168.0.0/16",
          "198.18.0.0/15",
          "224.0.0.0/4",
          "240.0.0.0/4");

  /** Global unicast; link-local, unique-local, multicast and mapped IPv4 lie outside of it. */
  static final String GLOBAL_IPV6 = "2000::/3";

  static final String ALL_IPV4 = "0.0.0.0/0";

  /** Inside of it, but not public: Teredo and 6to4 (they carry IPv4 addresses), documentation. */
  static final List<String> SPECIAL_IPV6 = List.of("2001::/32", "2001:db8::/32", "2002::/16");

  /** Where the operator fetches a program's output. */
  private static final int PROGRAM_PORT = 8080;

  private static final String NAMESPACE_NAME = "kubernetes.io/metadata.name";
  private static final LabelSelector EVERYTHING = new LabelSelector();

  private static final Map<String, String> FORK = Map.of(LabelKeys.FORK, "true");

  private final String project;
  private final String namespace;
  private final OperatorConfig config;
  private final int tokenPort;
  private final Mail mail;
  private final List<String> nodeAddresses;

  private ProjectPolicies(String project, String namespace, ProjectSettings settings) {
    this.project = project;
    this.namespace = namespace;
    this.config = settings.config();
    this.tokenPort = settings.tokenPort();
    this.mail = settings.mail();
    this.nodeAddresses = settings.nodeAddresses();
  }

  static List<NetworkPolicy> desired(String project, Egress egress, ProjectSettings settings) {
    var policies = new ProjectPolicies(project, Namespaces.ofProject(project), settings);
    var always =
        Stream.of(
            policies.defaultDeny(),
            EgressPolicies.except(policies.agents(egress), Labels.RESTRICTED, Labels.PROXY),
            policies.builds(egress),
            policies.databases(),
            policies.programs(),
            policies.models(),
            policies.buckets(egress),
            EgressPolicies.except(policies.forks(egress), Labels.RESTRICTED, Labels.PROXY),
            EgressPolicies.proxiesOfForks(policies.forks(egress)),
            policies.databasesOfForks());
    var restricted =
        EgressPolicies.desired(
            policies.agents(egress), policies.agents(Egress.NONE), policies.forks(Egress.NONE));
    return Stream.of(always, restricted, policies.telemetry().stream())
        .flatMap(Function.identity())
        .toList();
  }

  /** The policies of the namespace for Dockerfile builds. */
  static List<NetworkPolicy> desiredForBuilds(
      String project, Egress egress, ProjectSettings settings) {
    var policies = new ProjectPolicies(project, ProjectNames.buildsOf(project), settings);
    return List.of(policies.defaultDeny(), policies.builds(egress));
  }

  private NetworkPolicy defaultDeny() {
    return named("default-deny")
        .editSpec()
        .withPodSelector(EVERYTHING)
        .withPolicyTypes("Ingress", "Egress")
        .endSpec()
        .build();
  }

  /** Applies to every pod except builds, databases, forks and sandboxed pods. */
  private NetworkPolicy agents(Egress egress) {
    var out = new ArrayList<NetworkPolicyEgressRule>();
    out.add(dns());
    out.add(to(List.of(), sameNamespace()));
    if (config.activator().enabled()) {
      // That port leads back to the agents of the caller's own project.
      out.add(
          to(
              List.of(port("TCP", AgentActivity.INTERNAL_PORT)),
              pods(config.activator().namespace(), config.activator().podLabels())));
    }
    if (egress == Egress.INTERNET) {
      out.addAll(internet());
      out.addAll(publicAddresses());
    }
    return named("agents")
        .editSpec()
        .withPodSelector(
            new LabelSelectorBuilder()
                .addNewMatchExpression()
                .withKey(LabelKeys.COMPONENT)
                .withOperator("NotIn")
                .withValues(
                    Labels.COMPONENT_BUILD,
                    Labels.COMPONENT_DATABASE,
                    Labels.COMPONENT_DATABASE_JOB)
                .endMatchExpression()
                .addNewMatchExpression()
                .withKey(LabelKeys.SANDBOX)
                .withOperator("NotIn")
                .withValues(Labels.RESTRICTED)
                .endMatchExpression()
                .addNewMatchExpression()
                .withKey(LabelKeys.FORK)
                .withOperator("DoesNotExist")
                .endMatchExpression()
                .build())
        .withPolicyTypes("Ingress", "Egress")
        .withIngress(
            new NetworkPolicyIngressRuleBuilder().withFrom(ingressPeers(podsExceptForks())).build())
        .withEgress(out)
        .endSpec()
        .build();
  }

  /** Of the project, a fork's preview reaches only the pods of forks. */
  private NetworkPolicy forks(Egress egress) {
    var out = new ArrayList<>(List.of(dns(), to(List.of(), podsOfForks())));
    if (egress == Egress.INTERNET) {
      out.addAll(internet());
    }
    var selector =
        labels(FORK)
            .edit()
            .addNewMatchExpression()
            .withKey(LabelKeys.COMPONENT)
            .withOperator("NotIn")
            .withValues(
                Labels.COMPONENT_BUILD, Labels.COMPONENT_DATABASE, Labels.COMPONENT_DATABASE_JOB)
            .endMatchExpression()
            .build();
    return named("forks")
        .editSpec()
        .withPodSelector(selector)
        .withPolicyTypes("Ingress", "Egress")
        .withIngress(
            new NetworkPolicyIngressRuleBuilder().withFrom(ingressPeers(sameNamespace())).build())
        .withEgress(out)
        .endSpec()
        .build();
  }

  private List<NetworkPolicyPeer> ingressPeers(NetworkPolicyPeer ofProject) {
    var ingressPeers = new ArrayList<NetworkPolicyPeer>();
    ingressPeers.add(
        new NetworkPolicyPeerBuilder()
            .withNamespaceSelector(namespace(config.ingress().namespace()))
            .build());
    ingressPeers.add(ofProject);
    if (config.activator().enabled()) {
      ingressPeers.add(pods(config.activator().namespace(), config.activator().podLabels()));
    }
    config.network().loadBalancerCidrs().forEach(cidr -> ingressPeers.add(block(cidr, List.of())));
    return ingressPeers;
  }

  private NetworkPolicy builds(Egress egress) {
    var out = new ArrayList<NetworkPolicyEgressRule>();
    out.add(dns());
    out.add(to(List.of(), pods(config.registry().namespace(), config.registry().podLabels())));
    out.add(
        to(
            List.of(port("TCP", tokenPort)),
            pods(config.registry().namespace(), config.registry().tokenPodLabels())));
    // The registry may be behind the ingress controller.
    out.addAll(publicAddresses());
    // Those ranges may hold the nodes.
    var ports = ClosedPorts.allBut(List.of(NetworkWait.KUBELET_PORT));
    config.build().allowedCidrs().forEach(cidr -> out.add(to(ports, block(cidr, List.of()))));
    if (egress == Egress.INTERNET) {
      out.addAll(internet());
    }
    return named("builds")
        .editSpec()
        .withPodSelector(labels(Map.of(LabelKeys.COMPONENT, Labels.COMPONENT_BUILD)))
        .withPolicyTypes("Ingress", "Egress")
        .withEgress(out)
        .endSpec()
        .build();
  }

  /** Databases are reachable only within their project. */
  private NetworkPolicy databases() {
    return databases("databases", exceptForks(EVERYTHING), podsExceptForks(), sameNamespace());
  }

  /** The user of a database may be a superuser, who can make the server open connections. */
  private NetworkPolicy databasesOfForks() {
    return databases("fork-databases", labels(FORK), sameNamespace(), podsOfForks());
  }

  private NetworkPolicy databases(
      String name, LabelSelector among, NetworkPolicyPeer from, NetworkPolicyPeer to) {
    return named(name)
        .editSpec()
        .withPodSelector(
            among
                .edit()
                .addNewMatchExpression()
                .withKey(LabelKeys.COMPONENT)
                .withOperator("In")
                .withValues(Labels.COMPONENT_DATABASE, Labels.COMPONENT_DATABASE_JOB)
                .endMatchExpression()
                .build())
        .withPolicyTypes("Ingress", "Egress")
        .withIngress(new NetworkPolicyIngressRuleBuilder().withFrom(from).build())
        .withEgress(dns(), to(List.of(), to))
        .endSpec()
        .build();
  }

  /** A backup reaches its bucket wherever an agent could. */
  private NetworkPolicy buckets(Egress egress) {
    return named("buckets")
        .editSpec()
        .withPodSelector(exceptForks(labels(Map.of(LabelKeys.BUCKET, "true"))))
        .withPolicyTypes("Egress")
        .withEgress(agents(egress).getSpec().getEgress())
        .endSpec()
        .build();
  }

  /** Agents that use models may also reach the gateway. */
  private NetworkPolicy models() {
    return named("models")
        .editSpec()
        .withPodSelector(labels(Map.of(LabelKeys.MODELS, "true")))
        .withPolicyTypes("Egress")
        .withEgress(
            to(
                List.of(new NetworkPolicyPortBuilder().withPort(new IntOrString("http")).build()),
                pods(config.inference().gatewayNamespace(), config.inference().gatewayPodLabels())))
        .endSpec()
        .build();
  }

  /**
   * Spores with spec.telemetry may also reach the provider's collector, if it is in the cluster.
   */
  private Optional<NetworkPolicy> telemetry() {
    var collector = config.spores().collector();
    if (collector.namespace().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        named("telemetry")
            .editSpec()
            .withPodSelector(labels(Map.of(LabelKeys.TELEMETRY, "true")))
            .withPolicyTypes("Egress")
            .withEgress(
                to(
                    List.of(port("TCP", collector.port())),
                    pods(collector.namespace(), collector.podLabels())))
            .endSpec()
            .build());
  }

  /** Job programs have no egress. Only the operator connects, to fetch their output. */
  private NetworkPolicy programs() {
    return named("programs")
        .editSpec()
        .withPodSelector(labels(Map.of(LabelKeys.COMPONENT, Labels.COMPONENT_PROGRAM)))
        .withPolicyTypes("Ingress", "Egress")
        .withIngress(
            new NetworkPolicyIngressRuleBuilder()
                .withFrom(pods(config.registry().namespace(), config.registry().tokenPodLabels()))
                .withPorts(port("TCP", PROGRAM_PORT))
                .build())
        .endSpec()
        .build();
  }

  private NetworkPolicyEgressRule dns() {
    var servers = new ArrayList<NetworkPolicyPeer>();
    servers.add(pods(config.network().dns().namespace(), config.network().dns().podLabels()));
    config.network().dns().cidrs().forEach(cidr -> servers.add(block(cidr, List.of())));
    return new NetworkPolicyEgressRuleBuilder()
        .withTo(servers)
        .withPorts(port("UDP", 53), port("TCP", 53))
        .build();
  }

  /**
   * Traffic to the cluster's own load balancer goes straight to the pods behind it, so the internet
   * rule does not match it.
   */
  private List<NetworkPolicyEgressRule> publicAddresses() {
    var ports = config.ingress().ports().stream().map(port -> port("TCP", port)).toList();
    var controller =
        new NetworkPolicyPeerBuilder()
            .withNamespaceSelector(namespace(config.ingress().namespace()))
            .build();
    return ports.isEmpty() ? List.of() : List.of(to(ports, controller));
  }

  private List<NetworkPolicyEgressRule> internet() {
    return nodeAddresses.isEmpty()
        ? List.of(beyondTheCluster())
        : List.of(beyondTheCluster(), webPortsOfNodes());
  }

  /** An ingress controller on the host network serves agents and the registry there. */
  private NetworkPolicyEgressRule webPortsOfNodes() {
    return new NetworkPolicyEgressRuleBuilder()
        .withTo(nodeAddresses.stream().map(cidr -> block(cidr, List.of())).toList())
        .withPorts(port("TCP", 80), port("TCP", 443))
        .build();
  }

  private NetworkPolicyEgressRule beyondTheCluster() {
    var denied =
        Stream.concat(config.network().deniedCidrs().stream(), nodeAddresses.stream()).toList();
    var denied4 = denied.stream().filter(cidr -> !cidr.contains(":"));
    var denied6 = denied.stream().filter(ProjectPolicies::isGlobalIpv6);
    return new NetworkPolicyEgressRuleBuilder()
        .withTo(
            block(ALL_IPV4, Stream.concat(SPECIAL_IPV4.stream(), denied4).distinct().toList()),
            block(GLOBAL_IPV6, Stream.concat(SPECIAL_IPV6.stream(), denied6).distinct().toList()))
        .withPorts(ClosedPorts.allowed(mail))
        .build();
  }

  /** An exception must be inside its block. Anything outside is denied anyway. */
  private static boolean isGlobalIpv6(String cidr) {
    return cidr.matches("[23][0-9a-fA-F]{3}:.*");
  }

  private NetworkPolicyBuilder named(String name) {
    return new NetworkPolicyBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace(namespace)
        .withLabels(Labels.ofProject(project))
        .endMetadata()
        .withNewSpec()
        .endSpec();
  }

  private static NetworkPolicyEgressRule to(List<NetworkPolicyPort> ports, NetworkPolicyPeer peer) {
    return new NetworkPolicyEgressRuleBuilder().withTo(peer).withPorts(ports).build();
  }

  private static NetworkPolicyPeer sameNamespace() {
    return new NetworkPolicyPeerBuilder().withPodSelector(EVERYTHING).build();
  }

  private static NetworkPolicyPeer podsOfForks() {
    return new NetworkPolicyPeerBuilder().withPodSelector(labels(FORK)).build();
  }

  /** Some network plugins limit a new pod's egress a moment late, so the other end refuses too. */
  private static NetworkPolicyPeer podsExceptForks() {
    return new NetworkPolicyPeerBuilder().withPodSelector(exceptForks(EVERYTHING)).build();
  }

  private static LabelSelector exceptForks(LabelSelector pods) {
    return pods.edit()
        .addNewMatchExpression()
        .withKey(LabelKeys.FORK)
        .withOperator("DoesNotExist")
        .endMatchExpression()
        .build();
  }

  private static NetworkPolicyPeer pods(String namespace, Map<String, String> labels) {
    return new NetworkPolicyPeerBuilder()
        .withNamespaceSelector(namespace(namespace))
        .withPodSelector(labels(labels))
        .build();
  }

  private static NetworkPolicyPeer block(String cidr, List<String> except) {
    return new NetworkPolicyPeerBuilder()
        .withNewIpBlock()
        .withCidr(cidr)
        .withExcept(except)
        .endIpBlock()
        .build();
  }

  private static LabelSelector namespace(String name) {
    return labels(Map.of(NAMESPACE_NAME, name));
  }

  private static LabelSelector labels(Map<String, String> labels) {
    return new LabelSelectorBuilder().withMatchLabels(labels).build();
  }

  private static NetworkPolicyPort port(String protocol, int port) {
    return new NetworkPolicyPortBuilder()
        .withProtocol(protocol)
        .withPort(new IntOrString(port))
        .build();
  }
}
