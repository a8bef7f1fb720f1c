package network.mandala.operator.testing;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.javaoperatorsdk.operator.junit.LocallyRunOperatorExtension;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.crds.testing.ApiServer;
import network.mandala.operator.agent.AgentController;
import network.mandala.operator.canary.Canary;
import network.mandala.operator.capacity.DiskRoom;
import network.mandala.operator.certificate.Certificates;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.controller.ControllerContext;
import network.mandala.operator.controller.Lifecycle;
import network.mandala.operator.funding.LedgerClient;
import network.mandala.operator.image.InstallationRegistry;
import network.mandala.operator.project.ProjectController;
import network.mandala.operator.reconcile.Background;
import network.mandala.operator.reconcile.Children;
import network.mandala.operator.reconcile.Events;
import network.mandala.operator.reconcile.NetworkWait;
import network.mandala.operator.reconcile.Platform;
import network.mandala.operator.registry.RegistryCleaner;
import network.mandala.operator.registry.RegistryGrants;
import network.mandala.operator.registry.TokenKey;
import network.mandala.operator.telemetry.StaleResources;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The Project and Agent controllers in the SDK's JUnit extension, with the chart's rights, for a
 * whole test class. Tests of ports, metrics, restarts or other kinds use {@link TestOperator}.
 */
public final class AgentControllers implements BeforeAllCallback, AfterAllCallback {
  private final ApiServer api;
  private final Map<String, String> settings;
  private final Lifecycle lifecycle = new Lifecycle();

  /** The server's extension must come first. The settings are variables: MANDALA_CONFIG_... */
  public AgentControllers(ApiServer api, Map<String, String> settings) {
    this.api = api;
    this.settings = settings;
  }

  /** The SDK's extension is built here, because it needs the client of a server that runs. */
  @Override
  public void beforeAll(ExtensionContext test) throws IOException {
    var extension =
        LocallyRunOperatorExtension.builder()
            .withKubernetesClient(lifecycle.closeOnShutdown(client(OperatorRole.configOf(api))))
            .withInfrastructureKubernetesClient(client(api.client().getConfiguration()))
            .oneNamespacePerClass(true)
            .waitForNamespaceDeletion(false)
            .build();
    // Not by withReconciler, which would confine each controller to the extension's namespace.
    register(
        extension,
        TestOperator.config(Files.createTempDirectory(Path.of("target"), "controllers"), settings));
    lifecycle.onShutdown(() -> extension.afterAll(test));
    extension.beforeAll(test);
    lifecycle.startLeading();
  }

  @Override
  public void afterAll(ExtensionContext test) {
    lifecycle.shutDown();
  }

  private void register(LocallyRunOperatorExtension extension, OperatorConfig config)
      throws IOException {
    var client = extension.getKubernetesClient();
    var clock = Clock.systemUTC();
    var metrics = new SimpleMeterRegistry();
    var stale = new StaleResources(metrics, clock);
    var projects = new ProjectController(stale, Background.THREADS);
    var registry = config.registry();
    var grants =
        new RegistryGrants(
            TokenKey.load(registry.keyFile(), registry.certificateFile()),
            registry.issuer(),
            registry.service(),
            projects.directory(),
            clock);
    var platform =
        new Platform(
            client,
            new Children(client, metrics, NetworkWait.of(config)),
            new Events(client, clock, "test", Runnable::run),
            metrics,
            clock);
    var ledger =
        lifecycle.closeOnShutdown(
            new LedgerClient(config.money(), config.leaderElection().namespace(), platform));
    var cleaner =
        new RegistryCleaner(
            lifecycle.closeOnShutdown(HttpClient.newHttpClient()),
            URI.create("http://" + registry.host()),
            grants);
    var context =
        new ControllerContext(
            extension.getOperator(),
            platform,
            config,
            lifecycle,
            stale,
            ledger,
            InstallationRegistry.of(config, grants),
            cleaner,
            Background.THREADS);
    var canary =
        new Canary(client, metrics, clock, config.canary().interval(), config.canary().deadline());
    var certificates = new Certificates(client, config.acme(), config.ingress().className(), clock);
    projects.register(context, lifecycle.closeOnShutdown(canary), 8082);
    AgentController.register(
        context,
        lifecycle.closeOnShutdown(certificates),
        new PrometheusRegistry(),
        Stream::empty,
        () -> DiskRoom.UNLIMITED);
    projects.followAgents(context.operator());
  }

  private KubernetesClient client(Config config) {
    return new KubernetesClientBuilder()
        .withKubernetesSerialization(TestOperator.SERIALIZATION)
        .withConfig(config)
        .build();
  }
}
