package network.mandala.operator.agent.decide.traffic;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.build.BuildStep;
import network.mandala.operator.agent.decide.observed.ObservedAccess;
import network.mandala.operator.agent.decide.observed.ObservedGateway;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AgentTrafficTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          access: public                        | hello, route>hello
          scaling: {sleep: {}}                  | hello, lease, hello-door, hello-door:80, route>hello-door
          access: members                       | policy, hello-door, hello-door:8085, route>hello-door, hello-internal:8086, hello
          price: {satoshis: 1}                  | policy, hello-door, hello-door:8085, route>hello-door, hello-internal:8086, hello
          access: private                       | hello
          visibility: Private                   | hello
          access: private, scaling: {sleep: {}} | policy, hello-internal:8086, hello
          """)
  void theLeaseComesBeforeEverythingThatLeadsToTheProxy(String spec, String objects) {
    assertThat(describe(traffic(agent(spec).behindTheActivator(), NOW))).isEqualTo(objects);
  }

  @ParameterizedTest
  @ValueSource(strings = {"access: members", "price: {satoshis: 1}"})
  void withoutTheActivatorThereIsNoRoute(String spec) {
    var agent = agent(spec);

    assertThat(describe(traffic(agent, NOW))).isEqualTo("hello");
    assertThat(AgentAccess.obstacle(agent.observed().traffic()).orElseThrow().reason())
        .isEqualTo(AgentReason.ACCESS_UNAVAILABLE);
  }

  @Test
  void onlyTheFirstPortLeadsToTheActivator() {
    var agent = agent("access: members, ports: [3000, 9090]").behindTheActivator();
    agent.with(new ObservedAccess(List.of("10.42.0.7", "fd00::7"), null));

    var objects = traffic(agent, NOW);

    var service = (Service) objects.getLast();
    assertThat(service.getSpec().getPorts())
        .map(port -> port.getPort() + ">" + port.getTargetPort().getValue())
        .containsExactly("80>activator", "3000>activator", "9090>9090");
    assertThat(service.getMetadata().getLabels()).containsEntry(LabelKeys.POD_PORT, "3000");
    var slice = (EndpointSlice) objects.get(objects.size() - 2);
    assertThat(slice.getPorts()).map(port -> port.getName()).containsExactly("http", "port-3000");
    assertThat(slice.getEndpoints()).flatMap(it -> it.getAddresses()).containsExactly("10.42.0.7");
  }

  @Test
  void aPrivateAgentHasNoHost() {
    var lease =
        traffic(agent("access: private, scaling: {sleep: {}}").behindTheActivator(), NOW)
            .getFirst();

    assertThat(lease.getMetadata().getAnnotations()).doesNotContainKey(ObjectAnnotations.HOSTS);
  }

  @Test
  void aForkIsProtectedFromOutsideAndCalledDirectlyFromInside() {
    var agent = agent("access: members").behindTheActivator().ofAFork();

    assertThat(describe(traffic(agent, NOW)))
        .isEqualTo("hello, policy, hello-door, hello-door:8085, route>hello-door");
  }

  @Test
  void everyHttpRouteLeadsToTheProxy() {
    var open = agent("domains: [a.test]").behind(ObservedGateway.NONE);
    var direct =
        AgentRoutes.routes(open.observed().traffic()).stream().map(HTTPRoute.class::cast).toList();
    var agent = agent("access: members, domains: [a.test]").behindTheActivator();
    agent.behind(new ObservedGateway(direct, true, List.of()));

    assertThat(AgentAccess.isExposed(agent.observed().traffic())).isTrue();
    assertThat(describe(AgentTraffic.closing(agent.observed().traffic())))
        .isEqualTo("policy, hello-door, hello-door:8085, route>hello-door, route>hello-door");
  }

  @Test
  void aRouteToTheActivatorIsOpenUntilTheLeaseHasThePolicy() {
    var agent = agent("access: members").behindTheActivator().askedFor(NOW);
    agent.with(AgentRoutes.ingress(agent.observed().traffic()));
    assertThat(AgentAccess.isExposed(agent.observed().traffic())).isTrue();

    step(agent, NOW);

    assertThat(AgentAccess.isApplied(agent.observed().traffic())).isTrue();
  }

  @Test
  void itLeavesTheProxyInSteps() {
    var lease = (Lease) traffic(agent("access: members").behindTheActivator(), NOW).getFirst();
    var agent = agent("access: public").behindTheActivator().with(lease);
    agent.running(agent.target("a"), 1, 1);
    var later = NOW.plus(AgentTraffic.OVERLAP);

    assertThat(
            List.of(
                step(agent, NOW),
                step(agent, later.minusSeconds(1)),
                step(agent, later),
                step(agent, later)))
        .containsExactly(
            "hello, lease, hello-door, hello-door:8085, route>hello-door, hello-internal:8086",
            "hello, lease, hello-door, hello-door:80, route>hello-door, hello-internal:8086",
            "hello, lease, hello-door, hello-door:80, route>hello-door",
            "hello, route>hello");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          scaling: {sleep: {}}                          | true
          access: members                               | true
          scaling: {sleep: {}}, healthCheck: {path: /a} | false
          """)
  void theActivatorMayUseAPodBeforeItIsReadyOnlyWithoutAHealthCheck(String spec, boolean may) {
    var objects = traffic(agent(spec).behindTheActivator(), NOW);

    assertThat(
            objects.stream()
                .anyMatch(it -> it.getMetadata().getLabels().containsKey(LabelKeys.READY_BY_PORT)))
        .isEqualTo(may);
  }

  @Test
  void accessIsNoPartOfARelease() {
    assertThat(agent("price: {satoshis: 1}, openPaths: [/a]").target("a").id())
        .isEqualTo(agent("access: members").target("a").id())
        .isEqualTo(agent("access: public").target("a").id());
  }

  private static AnAgent agent(String spec) {
    return AnAgent.asking("{source: {image: a}, " + spec + "}");
  }

  private static List<HasMetadata> traffic(AnAgent agent, Instant now) {
    var run =
        new AgentPlan.Run(
            AnAgent.PROJECT, agent.target("a"), List.of(), new BuildStep.None(), null);
    return AgentTraffic.desired(agent.observed().traffic(), run, now);
  }

  /** The next step observes the Lease of this one. */
  private static String step(AnAgent agent, Instant now) {
    var objects = traffic(agent, now);
    agent.with(
        objects.stream()
            .filter(Lease.class::isInstance)
            .map(Lease.class::cast)
            .findFirst()
            .orElse(null));
    return describe(objects);
  }

  private static String describe(List<HasMetadata> objects) {
    return objects.stream().map(AgentTrafficTest::describe).collect(Collectors.joining(", "));
  }

  private static String describe(HasMetadata object) {
    var name = object.getMetadata().getName();
    return switch (object) {
      case Lease lease ->
          lease.getMetadata().getAnnotations().containsKey(ObjectAnnotations.ACCESS)
              ? "policy"
              : "lease";
      case EndpointSlice slice -> name + ":" + slice.getPorts().getFirst().getPort();
      case Ingress ingress ->
          "route>"
              + ingress
                  .getSpec()
                  .getRules()
                  .getFirst()
                  .getHttp()
                  .getPaths()
                  .getFirst()
                  .getBackend()
                  .getService()
                  .getName();
      case HTTPRoute route ->
          "route>" + route.getSpec().getRules().getFirst().getBackendRefs().getFirst().getName();
      default -> name;
    };
  }
}
