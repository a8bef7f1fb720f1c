package network.mandala.operator.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Egress;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.project.PolicyEvaluator.Peer;
import network.mandala.operator.reconcile.Labels;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Addresses are evaluated, never contacted. */
class NodeAddressesTest {
  private static final List<Map<String, String>> PODS =
      List.of(
          Map.of(LabelKeys.COMPONENT, "agent"),
          Map.of(LabelKeys.COMPONENT, Labels.COMPONENT_BUILD),
          Map.of(LabelKeys.FORK, "true"),
          Map.of(LabelKeys.COMPONENT, Labels.COMPONENT_DATABASE_JOB, LabelKeys.BUCKET, "true"));
  private static final List<Peer> NODES = List.of(Peer.host("203.0.113.7"), Peer.host("3fff::7"));

  @ParameterizedTest
  @CsvSource({
    "ExternalIP, 203.0.113.7, 203.0.113.7/32",
    "InternalIP, 203.0.113.7, 203.0.113.7/32",
    "InternalIP, 3fff::7, 3fff:0:0:0:0:0:0:7/128",
    "InternalIP, 10.0.0.7, ''",
    "InternalIP, 100.64.0.7, ''",
    "InternalIP, fd00::7, ''",
    "ExternalIP, 198.51.100.255, ''",
    "ExternalIP, no address, ''",
    "Hostname, 12345678901, ''"
  })
  void onlyAddressesThatAreOpenOtherwiseCount(String type, String address, String exposed) {
    var node = new NodeBuilder().withNewStatus().addNewAddress(address, type).endStatus().build();

    var found = new NodeAddresses(List.of("198.51.100.0/24")).exposedBy(Stream.of(node, node));

    assertThat(String.join(" ", found)).isEqualTo(exposed);
  }

  @Test
  void tenantsReachOnlyTheWebPortsOfNodes() {
    for (var labels : PODS) {
      var pod = pod(labels, Egress.INTERNET);
      for (var node : NODES) {
        assertThat(List.of(22, 2379, 6443, 8443, 10_250, 30_000))
            .noneMatch(port -> pod.reaches(node, "TCP", port));
        assertThat(pod.reaches(node, "UDP", 8472)).isFalse();
        assertThat(List.of(80, 443)).allMatch(port -> pod.reaches(node, "TCP", port));
      }
      assertThat(pod.reaches(Peer.host("203.0.113.8"), "TCP", 22)).isTrue();
    }
  }

  @Test
  void aProjectWithoutInternetReachesNoNode() {
    for (var labels : PODS) {
      assertThat(NODES).noneMatch(node -> pod(labels, Egress.NONE).reaches(node, "TCP", 443));
    }
  }

  private static PolicyEvaluator pod(Map<String, String> labels, Egress egress) {
    var config = OperatorConfig.read(new ConfigReader("registry: {host: r.example}", Map.of()));
    var settings =
        new ProjectSettings(config, "", 8082)
            .withNodeAddresses(List.of("203.0.113.7/32", "3fff:0:0:0:0:0:0:7/128"));
    return new PolicyEvaluator(ProjectPolicies.desired("demo", egress, settings), labels);
  }
}
