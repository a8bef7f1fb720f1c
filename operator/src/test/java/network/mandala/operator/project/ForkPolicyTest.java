package network.mandala.operator.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Egress;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

class ForkPolicyTest {
  private static final int PORT = 5432;
  private static final OperatorConfig CONFIG =
      OperatorConfig.read(
          new ConfigReader(
              "{registry: {host: registry.example.org}, activator: {enabled: true}}", Map.of()));
  private static final List<NetworkPolicy> POLICIES =
      ProjectPolicies.desired("demo", Egress.INTERNET, new ProjectSettings(CONFIG, "", 8082));

  private static final Map<String, String> AGENT = component("agent");
  private static final Map<String, String> DATABASE = component("database");
  private static final Map<String, String> BACKUP = component("database-job");
  private static final Map<String, String> BUILD = component("build");
  private static final List<Map<String, String>> PODS =
      List.of(
          AGENT,
          DATABASE,
          BACKUP,
          BUILD,
          with(DATABASE, LabelKeys.PASSWORDLESS),
          with(BACKUP, LabelKeys.BUCKET),
          component("frontend"),
          component("release"),
          component("one-off"),
          component("a-future-component"));

  @ParameterizedTest
  @FieldSource("PODS")
  void bothEndsRefuseAConnectionFromAForkToTheRestOfTheProject(Map<String, String> pod) {
    assertThat(PODS).noneMatch(other -> policiesOf(fork(pod)).reaches(peer(other), "TCP", PORT));
    assertThat(PODS).noneMatch(other -> policiesOf(other).accepts(peer(fork(pod)), PORT));
  }

  @ParameterizedTest
  @FieldSource("PODS")
  void noPodOfAForkReachesTheProxyFromInside(Map<String, String> pod) {
    var activator =
        new PolicyEvaluator.Peer(
            "10.244.1.3", CONFIG.activator().namespace(), CONFIG.activator().podLabels());

    assertThat(policiesOf(AGENT).reaches(activator, "TCP", 8086)).isTrue();
    assertThat(policiesOf(fork(pod)).reaches(activator, "TCP", 8086)).isFalse();
  }

  @Test
  void aForkAndItsBackupsReachItsDatabases() {
    for (var client : List.of(AGENT, BACKUP, component("one-off"), component("release"))) {
      assertThat(connects(fork(client), fork(DATABASE))).isTrue();
      assertThat(connects(fork(client), fork(with(DATABASE, LabelKeys.PASSWORDLESS)))).isTrue();
      assertThat(connects(client, DATABASE)).isTrue();
    }
    assertThat(connects(AGENT, fork(AGENT))).isTrue();
  }

  @Test
  void theLabelOfAForkOpensNothingForItsDatabasesAndBuilds() {
    var internet = PolicyEvaluator.Peer.host("203.0.113.7");
    var ingress = PolicyEvaluator.Peer.pod(CONFIG.ingress().namespace(), "traefik");

    assertThat(policiesOf(fork(DATABASE)).reaches(internet, "TCP", 443)).isFalse();
    assertThat(policiesOf(fork(DATABASE)).accepts(ingress, PORT)).isFalse();
    assertThat(connects(fork(AGENT), fork(BUILD))).isFalse();
    assertThat(connects(fork(BUILD), fork(DATABASE))).isFalse();
    assertThat(policiesOf(fork(BUILD)).reaches(internet, "TCP", 443)).isTrue();
  }

  private static boolean connects(Map<String, String> from, Map<String, String> to) {
    return policiesOf(from).reaches(peer(to), "TCP", PORT)
        && policiesOf(to).accepts(peer(from), PORT);
  }

  private static PolicyEvaluator policiesOf(Map<String, String> pod) {
    return new PolicyEvaluator(POLICIES, pod);
  }

  private static PolicyEvaluator.Peer peer(Map<String, String> pod) {
    return new PolicyEvaluator.Peer("10.244.1.2", "mandala-project-demo", pod);
  }

  private static Map<String, String> component(String name) {
    return Map.of(LabelKeys.COMPONENT, name);
  }

  private static Map<String, String> fork(Map<String, String> pod) {
    return with(pod, LabelKeys.FORK);
  }

  private static Map<String, String> with(Map<String, String> pod, String label) {
    var labels = new HashMap<>(pod);
    labels.put(label, "true");
    return labels;
  }
}
