package network.mandala.operator.agent.decide.traffic;

import static network.mandala.operator.agent.AnAgent.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteStatus;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.operator.agent.AnAgent;
import network.mandala.operator.agent.decide.observed.ObservedGateway;
import network.mandala.operator.agent.decide.observed.ObservedTraffic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GatewayConditionsTest {

  /** Each verdict is a Gateway's name and the status of its condition Accepted. */
  @ParameterizedTest
  @CsvSource({
    "'', '', Pending",
    "former:True, '', Pending",
    "public:Unknown, '', Pending",
    "public:True, '', Routed",
    "public:False public:True, public:True, Routed",
    "public:False former:True, public:True, RouteNotAccepted",
    "public:True, public:False, RouteNotAccepted"
  })
  void routedFollowsTheConfiguredGateway(String own, String domain, String reason) {
    var routes = List.of(route("hello.demo.example.org", own), route("api.shop.test", domain));

    var routed = DomainConditions.routed(observed(new ObservedGateway(routes, true, List.of())));

    assertThat(routed.getReason()).isEqualTo(reason);
  }

  @Test
  void aMissingGatewayIsNamed() {
    var routed = DomainConditions.routed(observed(ObservedGateway.NONE));

    assertThat(routed.getStatus()).isEqualTo("False");
    assertThat(routed.getMessage()).startsWith("Gateway edge/public does not exist.");
  }

  @ParameterizedTest
  @CsvSource({
    "api.shop.test, Certified",
    "*.shop.test, Certified",
    "*.test, NoHttpsListener",
    "shop.test, NoHttpsListener"
  })
  void aDomainNeedsAListenerWhoseCertificateCanCoverIt(String listener, String reason) {
    var observed = observed(new ObservedGateway(List.of(), true, List.of(listener)));

    assertThat(DomainConditions.certified(observed, NOW).getReason()).isEqualTo(reason);
  }

  private static ObservedTraffic observed(ObservedGateway gateway) {
    return AnAgent.asking("{source: {image: a}, domains: [api.shop.test]}")
        .behind(gateway)
        .observed()
        .traffic();
  }

  private static HTTPRoute route(String host, String verdicts) {
    var parents =
        Stream.of(verdicts.split(" "))
            .filter(verdict -> !verdict.isEmpty())
            .map(
                verdict ->
                    "{parentRef: {name: %s, namespace: edge}, conditions: [{type: Accepted, status: '%s', reason: Why}]}"
                        .formatted((Object[]) verdict.split(":")))
            .collect(Collectors.joining(", ", "parents: [", "]"));
    return new HTTPRouteBuilder()
        .withNewSpec()
        .withHostnames(host)
        .endSpec()
        .withStatus(new KubernetesSerialization().unmarshal(parents, HTTPRouteStatus.class))
        .build();
  }
}
