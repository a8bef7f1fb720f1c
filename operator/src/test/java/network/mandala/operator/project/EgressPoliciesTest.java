package network.mandala.operator.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Egress;
import network.mandala.crds.project.Namespaces;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.project.PolicyEvaluator.Peer;
import network.mandala.operator.reconcile.Labels;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.api.Test;

class EgressPoliciesTest {
  private static final OperatorConfig CONFIG =
      OperatorConfig.read(new ConfigReader("{registry: {host: registry.example.org}}", Map.of()));
  private static final Peer INTERNET = Peer.host("203.0.113.7");
  private static final Peer INGRESS = Peer.pod(CONFIG.ingress().namespace(), "traefik");
  private static final Peer AGENT = pod(Map.of(LabelKeys.EGRESS, Labels.RESTRICTED));
  private static final Peer PROXY = pod(Map.of(LabelKeys.EGRESS, Labels.PROXY));
  private static final Peer FORK =
      pod(Map.of(LabelKeys.EGRESS, Labels.RESTRICTED, LabelKeys.FORK, "true"));
  private static final Peer FORK_PROXY =
      pod(Map.of(LabelKeys.EGRESS, Labels.PROXY, LabelKeys.FORK, "true"));
  private static final Peer DATABASE = pod(Map.of(LabelKeys.COMPONENT, Labels.COMPONENT_DATABASE));

  @Test
  void aRestrictedPodReachesItsSideOfTheProjectAndOnePortOfItsProxies() {
    assertThat(reached(AGENT, 3128)).containsExactly(AGENT, PROXY, DATABASE);
    assertThat(reached(FORK, 3128)).containsExactly(FORK, FORK_PROXY);
    for (int port : List.of(443, 3129, 8443)) {
      assertThat(reached(AGENT, port)).containsExactly(AGENT, DATABASE);
      assertThat(reached(FORK, port)).containsExactly(FORK);
    }
    assertThat(policies(AGENT, Egress.INTERNET).accepts(INGRESS, 8080)).isTrue();
  }

  @Test
  void aProxyReachesTheInternetOnlyIfItsProjectDoesAndNoFork() {
    assertThat(reached(PROXY, 3128)).containsExactly(INTERNET, AGENT, DATABASE);
    assertThat(reached(FORK_PROXY, 443)).contains(INTERNET).doesNotContain(DATABASE);
    assertThat(List.of(PROXY, FORK_PROXY))
        .noneMatch(proxy -> policies(proxy, Egress.NONE).reaches(INTERNET, "TCP", 443));
  }

  @Test
  void noPolicyOfTheProjectLetsAnybodyCallAProxy() {
    assertThat(List.of(AGENT, DATABASE, INGRESS, pod(Map.of())))
        .noneMatch(caller -> policies(PROXY, Egress.INTERNET).accepts(caller, 3128));
    assertThat(List.of(FORK, FORK_PROXY, pod(Map.of())))
        .noneMatch(caller -> policies(FORK_PROXY, Egress.INTERNET).accepts(caller, 3128));
  }

  private static Stream<Peer> reached(Peer from, int port) {
    return Stream.of(INTERNET, INGRESS, AGENT, PROXY, FORK, FORK_PROXY, DATABASE)
        .filter(to -> policies(from, Egress.INTERNET).reaches(to, "TCP", port));
  }

  private static PolicyEvaluator policies(Peer pod, Egress egress) {
    return new PolicyEvaluator(
        ProjectPolicies.desired("demo", egress, new ProjectSettings(CONFIG, "", 8082)),
        pod.labels());
  }

  private static Peer pod(Map<String, String> labels) {
    return new Peer("10.244.1.2", Namespaces.ofProject("demo"), labels);
  }
}
