package network.mandala.operator.project;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Egress;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.Kubectl;
import network.mandala.operator.chart.Helm;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.project.PolicyEvaluator.Peer;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The values files for EKS, GKE, AKS and K3s. Addresses are evaluated, never contacted. */
class ClusterValuesIT {

  @RegisterExtension static final ApiServer API = ApiServer.shared();

  @ParameterizedTest
  @ValueSource(strings = {"eks", "gke", "aks", "k3s"})
  void passesAStrictDryRun(String cluster, @TempDir Path folder) throws Exception {
    var file =
        Files.write(
            folder.resolve("all.json"),
            render(cluster, "gateway.enabled=true").stream().map(JsonNode::toString).toList());

    var output =
        new Kubectl(API.kubeconfig())
            .run(
                "apply",
                "--server-side",
                "--force-conflicts",
                "--dry-run=server",
                "--validate=strict",
                "--namespace=default",
                "--cache-dir=" + folder,
                "--filename=" + file);

    assertThat(output).contains("deployment.apps/mandala-operator");
  }

  @ParameterizedTest
  @CsvSource({
    "eks, traefik, kube-dns, 10.100.0.10 172.20.0.10, 169.254.170.23 fd00:ec2::254",
    "gke, traefik, node-local-dns, 169.254.20.10 169.254.169.254, 169.254.169.252",
    "aks, traefik, kube-dns, 169.254.10.10 169.254.10.11, 168.63.129.16",
    "k3s, kube-system, kube-dns, '', 10.43.0.1"
  })
  void tenantsResolveNamesAndStayIsolated(
      String cluster, String ingress, String dnsPod, String resolvers, String closed)
      throws Exception {
    var objects = render(cluster, "gateway.enabled=false");
    var neighbor = Peer.pod("mandala-project-other", "kube-dns");
    var servers = new ArrayList<>(hosts(resolvers));
    servers.add(Peer.pod("kube-system", "kube-dns"));
    servers.add(Peer.pod("kube-system", dnsPod));

    for (var component : List.of("agent", "build", "database")) {
      var pod = evaluator(objects, component);
      assertThat(servers).allMatch(it -> pod.reaches(it, "UDP", 53) && pod.reaches(it, "TCP", 53));
      assertThat(hosts(closed + " 169.254.169.254"))
          .noneMatch(it -> pod.reaches(it, "TCP", 80) || pod.reaches(it, "TCP", 443));
      assertThat(pod.reaches(neighbor, "TCP", 53)).isFalse();
      assertThat(pod.accepts(neighbor, 8080)).isFalse();
      assertThat(pod.accepts(Peer.pod(ingress, "traefik"), 8080))
          .isEqualTo(component.equals("agent"));
      assertThat(pod.reaches(Peer.host("203.0.113.1"), "TCP", 443))
          .isEqualTo(!component.equals("database"));
    }
  }

  @Test
  void aLoadBalancerReachesAgentsButNotDatabases() throws Exception {
    var objects = render("eks", "network.loadBalancerCidrs={10.0.8.0/24}");

    assertThat(evaluator(objects, "agent").accepts(Peer.host("10.0.8.255"), 8080)).isTrue();
    assertThat(evaluator(objects, "agent").accepts(Peer.host("10.0.9.0"), 8080)).isFalse();
    assertThat(evaluator(objects, "database").accepts(Peer.host("10.0.8.1"), 3306)).isFalse();
    assertThat(
            Helm.named(objects, "NetworkPolicy", "mandala-activator")
                .at("/spec/ingress/0")
                .findValuesAsText("cidr"))
        .containsExactly("10.0.8.0/24");
  }

  private static List<Peer> hosts(String addresses) {
    return Stream.of(addresses.split(" ", -1)).filter(it -> !it.isEmpty()).map(Peer::host).toList();
  }

  private static List<JsonNode> render(String cluster, String values) throws Exception {
    return Helm.objects(
        "--namespace=default",
        "--values=../charts/mandala/values-" + cluster + ".yaml",
        "--set=domain=a.example,crds.install=false," + values);
  }

  private static PolicyEvaluator evaluator(List<JsonNode> objects, String component)
      throws Exception {
    var reader =
        new ConfigReader(
            Helm.named(objects, "ConfigMap", "mandala-operator").at("/data/config.yaml").asText(),
            Map.of());
    var settings = new ProjectSettings(OperatorConfig.read(reader), "", 8082);
    reader.failIfAnyProblem();
    return new PolicyEvaluator(
        ProjectPolicies.desired("demo", Egress.INTERNET, settings),
        Map.of(LabelKeys.COMPONENT, component));
  }
}
