package network.mandala.admin.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import network.mandala.cluster.Cluster;
import network.mandala.cluster.ClusterChoice;
import network.mandala.cluster.ClusterSelection;
import network.mandala.crds.testing.ApiServer;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputFormat;
import network.mandala.terminal.file.Checkout;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code mandala up} on a cluster that somebody else runs: a real API server and the real Helm. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GivenClusterInstallationIT {
  @RegisterExtension static final ApiServer API = ApiServer.alone();

  /** The API server of a test has the definitions already. */
  private static final String VALUES =
      """
      domain: agents.example.com
      crds: {install: false}
      images:
        operator: registry.example.com/mandala/operator:1
        builder: registry.example.com/mandala/builder:1
        activator: registry.example.com/mandala/activator:1
        billing: registry.example.com/mandala/billing:1
        bridge: registry.example.com/mandala/bridge:1
        runner: registry.example.com/mandala/runner:1
      """;

  @TempDir Path folder;

  private final StringWriter said = new StringWriter();
  private Installation installation;
  private Cluster cluster;

  @BeforeAll
  static void nameTheCheckout() {
    System.setProperty("mandala.home", Path.of("../..").toAbsolutePath().normalize().toString());
  }

  @AfterAll
  static void forgetTheCheckout() {
    System.clearProperty("mandala.home");
  }

  @BeforeEach
  void choose() {
    var checkout = Checkout.find();
    var console =
        new Console(
            new PrintWriter(said),
            new PrintWriter(said, true),
            OutputFormat.TEXT,
            InstantSource.system());
    installation = new Installation(checkout, console);
    cluster =
        installation.cluster(
            ClusterSelection.of(
                checkout.root(),
                Map.of("KUBECONFIG", API.kubeconfig().toString()),
                new ClusterChoice.Unspecified()));
  }

  @Test
  void refusesBeforeAnythingIsWrittenWhenNoValuesNameOurImages() {
    assertThat(said.toString()).contains("cluster: context ", "Kubernetes v1.");

    assertThatThrownBy(() -> installation.install(cluster, List.of()))
        .isInstanceOf(Failure.class)
        .hasMessageContaining("no values file (-f FILE) names domain, images.activator, ")
        .hasMessageContaining("docs/providers/install.md");
    assertNothingWasWritten();
  }

  @Test
  void refusesValuesThatTheChartRefusesBeforeAnythingIsWritten() throws IOException {
    var values = values(VALUES + "registry: {host: 'registry.example.com:5000'}\n");

    assertThatThrownBy(() -> installation.install(cluster, List.of(values)))
        .isInstanceOf(Failure.class)
        .hasMessageContaining("registry.host: an Ingress cannot serve");
    assertNothingWasWritten();
  }

  /**
   * The last one, because what it writes stays. No node ever starts the pods that Helm waits for:
   * the test ends when they are asked for.
   */
  @Test
  @Order(Integer.MAX_VALUE)
  void installsWhatTheValuesNameAndKeepsItWithoutValues() throws IOException {
    var values = values(VALUES);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var installing = threads.submit(() -> installation.install(cluster, List.of(values)));
      try {
        await()
            .atMost(Duration.ofMinutes(2))
            .failFast("it has ended", installing::isDone)
            .untilAsserted(
                () -> {
                  assertThat(operatorImage()).isEqualTo("registry.example.com/mandala/operator:1");
                  assertThat(registryHost()).isEqualTo("registry.agents.example.com");
                });
      } finally {
        installing.cancel(true);
      }
    }

    installation.install(cluster, List.of());

    assertThat(said.toString()).contains("Mandala is installed there");
    assertThat(operatorImage()).isEqualTo("registry.example.com/mandala/operator:1");
  }

  private static String operatorImage() {
    var deployment =
        API.client()
            .apps()
            .deployments()
            .inNamespace(HelmRelease.NAMESPACE)
            .withName("mandala-operator")
            .get();
    return deployment == null
        ? "none"
        : deployment.getSpec().getTemplate().getSpec().getContainers().getFirst().getImage();
  }

  private static String registryHost() {
    var ingress =
        API.client()
            .network()
            .v1()
            .ingresses()
            .inNamespace(HelmRelease.NAMESPACE)
            .withName("mandala-registry")
            .get();
    return ingress == null ? "none" : ingress.getSpec().getRules().getFirst().getHost();
  }

  private static void assertNothingWasWritten() {
    assertThat(API.client().namespaces().withName(HelmRelease.NAMESPACE).get()).isNull();
  }

  private Path values(String content) throws IOException {
    return Files.writeString(folder.resolve("values.yaml"), content);
  }
}
