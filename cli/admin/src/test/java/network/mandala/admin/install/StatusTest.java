package network.mandala.admin.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.cluster.ClusterChoice;
import network.mandala.cluster.ClusterSelection;
import network.mandala.crds.agent.Agent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatusTest {
  @Test
  void saysWhatToDoAboutEachUnhealthyPart() {
    var table =
        StatusCommand.table(
            List.of(
                StatusLine.healthy("cluster", "runs"),
                StatusLine.unhealthy("operator", "0 of 2 pods ready", "look at it")));

    assertThat(table.lines().toList())
        .containsExactly(
            "PART      HEALTHY  STATE              WHAT TO DO",
            "cluster   yes      runs               -",
            "operator  no       0 of 2 pods ready  look at it");
  }

  @Test
  void namesTheFirstFewThatAreNotReady() {
    var agents = Stream.of("a", "b", "c", "d", "e").map(StatusTest::agent).toList();

    var part =
        ClusterCheck.resources(
            "agents",
            agents,
            agent -> agent.getMetadata().getName().equals("a") ? ready() : List.of(),
            "look");

    assertThat(part)
        .isEqualTo(StatusLine.unhealthy("agents", "5, not ready: b, c, d and 1 more", "look"));
  }

  @Test
  void isContentWhenAllAreReady() {
    var part = ClusterCheck.resources("agents", List.of(agent("a")), _ -> ready(), "look");

    assertThat(part).isEqualTo(StatusLine.healthy("agents", "1, all ready"));
  }

  @Test
  void saysOfAClusterOfSomebodyElseWhatIsWrongWithIt(@TempDir Path folder) throws IOException {
    try (var silent = new Socket()) {
      // Bound and not listening: connections are refused, and nobody else gets the port.
      silent.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      var address = "http://127.0.0.1:" + silent.getLocalPort();
      var file =
          Files.writeString(
              folder.resolve("config"),
              """
              clusters: [{name: c, cluster: {server: "%s"}}]
              contexts: [{name: x, context: {cluster: c}}]
              current-context: x
              """
                  .formatted(address));
      var given =
          ClusterSelection.of(
                  folder, Map.of("KUBECONFIG", file.toString()), new ClusterChoice.Unspecified())
              .running()
              .orElseThrow();

      try (var client = Installation.client(given)) {
        assertThat(new ClusterCheck(given, client).look())
            .containsExactly(
                StatusLine.unhealthy(
                    "cluster",
                    "the cluster of context x, %s does not answer: connection refused"
                        .formatted(address),
                    "kubectl cluster-info"));
      }
    }
  }

  private static Agent agent(String name) {
    var agent = new Agent();
    agent.getMetadata().setName(name);
    return agent;
  }

  private static List<Condition> ready() {
    return List.of(new ConditionBuilder().withType("Ready").withStatus("True").build());
  }
}
