package network.mandala.operator.agent;

import static network.mandala.fixtures.StubServer.respond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.testing.ApiServer;
import network.mandala.crds.testing.Programs;
import network.mandala.crds.testing.RunningProgram;
import network.mandala.domain.testing.TestNameServer;
import network.mandala.fixtures.Ports;
import network.mandala.fixtures.StubServer;
import network.mandala.operator.chart.Helm;
import network.mandala.operator.testing.TestKeys;
import network.mandala.operator.testing.TestOperator;
import network.mandala.operator.testing.Writes;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The real controllers of cert-manager order from Pebble for the Ingresses of the chart and of the
 * operator. The API server has no node, so this test answers in place of the solvers' pods.
 */
class CertManagerIT {

  @RegisterExtension static final ApiServer api = ApiServer.aloneWithControllers();

  private static final String SYSTEM = "mandala-system";
  private static final String ISSUER = "cert-manager.io/cluster-issuer";

  @TempDir private Path folder;

  @Test
  void issuesCertificatesForTheBridgeAnAgentAndItsDomainAndTheAgentReportsIt() throws Exception {
    TestKeys.write(folder);
    int port = Ports.free();
    var settings = Map.of("MANDALA_CONFIG_INGRESS_ANNOTATIONS", "{%s: pebble}".formatted(ISSUER));
    try (var dns = TestNameServer.start();
        var ingress = StubServer.start();
        var _ = Pebble.start(folder, port, ingress.port(), dns);
        var _ = TestOperator.start(api, folder, settings, Writes.unlimited())) {
      ingress.on("/", CertManagerIT::answerAsTheSolver);
      var tenant = Tenant.withProject(api.client(), "certified");
      tenant.run("shop", "{source: {image: a}, domains: [shop.test, blocked-domain.example]}");
      assertThat(tenant.condition("shop", AgentCondition.CERTIFIED).getReason())
          .isEqualTo(AgentReason.CERTIFICATE_PENDING.word());
      installDefinitions();
      createIssuer(port);
      createIngressOfTheChart();

      try (var certManager = startCertManager(ingress.port())) {
        eventually(certManager, () -> assertCertified(SYSTEM, "mandala-bridge"));
        eventually(
            certManager,
            () -> {
              var refused = tenant.condition("shop", AgentCondition.CERTIFIED);
              assertThat(refused.getReason()).isEqualTo(AgentReason.CERTIFICATE_REFUSED.word());
              assertThat(refused.getMessage()).contains("blocked-domain.example", "policy");
            });
        tenant.apply("shop", "{source: {image: a}, domains: [shop.test]}");
        eventually(
            certManager,
            () -> {
              assertCertified(tenant.namespace(), "shop");
              assertThat(tenant.condition("shop", AgentCondition.CERTIFIED).getReason())
                  .isEqualTo(AgentReason.CERTIFIED.word());
            });
      }

      var reported = tenant.get("shop").getStatus().domains().getFirst().certificate();
      assertThat(reported.expiresAt())
          .isEqualTo(
              certificate(tenant.namespace(), reported.secret())
                  .getNotAfter()
                  .toInstant()
                  .toString());
    }
  }

  private static void installDefinitions() throws IOException {
    try (var files =
        Files.newDirectoryStream(
            Programs.packageFolder("cert-manager").resolve("crds"), "*.yaml")) {
      for (var file : files) {
        api.client().resource(Files.readString(file)).create();
      }
    }
  }

  /** It has the solver of docs/providers/ingress.md. */
  private void createIssuer(int port) throws IOException {
    var trusted = Base64.getEncoder().encodeToString(Files.readAllBytes(folder.resolve("tls.crt")));
    var issuer =
        """
        apiVersion: cert-manager.io/v1
        kind: ClusterIssuer
        metadata: {name: pebble}
        spec:
          acme:
            server: https://localhost:%d/dir
            caBundle: %s
            privateKeySecretRef: {name: pebble-account}
            solvers: [{http01: {ingress: {serviceType: ClusterIP}}}]
        """
            .formatted(port, trusted);
    await().ignoreExceptions().until(() -> api.client().resource(issuer).create() != null);
  }

  private static void createIngressOfTheChart() throws IOException, InterruptedException {
    var chart =
        Helm.objects(
            "--set=domain=a.example,ingress.inherit=true",
            "--set-json=ingress.annotations={\"%s\": \"pebble\"}".formatted(ISSUER));
    api.client()
        .resource(Helm.named(chart, "Ingress", "mandala-bridge").toString())
        .inNamespace(SYSTEM)
        .create();
  }

  /** Its own check of a challenge always uses port 80, so the ingress is its proxy. */
  private RunningProgram startCertManager(int ingressPort) {
    return RunningProgram.start(
        folder,
        "cert-manager",
        List.of(api.kubeconfig().toString()),
        Map.of("HTTP_PROXY", "http://127.0.0.1:" + ingressPort, "NO_PROXY", "localhost"));
  }

  /** Answers only if the API server has admitted the solver's Ingress, Service and pod. */
  private static void answerAsTheSolver(HttpExchange call) throws IOException {
    var host = URI.create("http://" + call.getRequestHeaders().getFirst("Host")).getHost();
    var key =
        findSolver(host, call.getRequestURI().getPath()).stream()
            .flatMap(pod -> pod.getSpec().getContainers().getFirst().getArgs().stream())
            .filter(argument -> argument.startsWith("--key="))
            .map(argument -> argument.substring("--key=".length()))
            .findFirst();
    respond(call, key.isPresent() ? 200 : 404, key.orElse("no route"));
  }

  private static Optional<Pod> findSolver(String host, String path) {
    var client = api.client();
    for (var ingress : client.network().v1().ingresses().inAnyNamespace().list().getItems()) {
      var rule = ingress.getSpec().getRules().getFirst();
      var route = rule.getHttp().getPaths().getFirst();
      if (rule.getHost().equals(host) && route.getPath().equals(path)) {
        var namespace = ingress.getMetadata().getNamespace();
        var name = route.getBackend().getService().getName();
        var selector =
            client
                .services()
                .inNamespace(namespace)
                .withName(name)
                .require()
                .getSpec()
                .getSelector();
        return client.pods().inNamespace(namespace).withLabels(selector).list().getItems().stream()
            .findFirst();
      }
    }
    return Optional.empty();
  }

  /** Each host of the Ingress has a certificate of Pebble in the Secret that the Ingress names. */
  private static void assertCertified(String namespace, String name) throws CertificateException {
    var spec =
        api.client()
            .network()
            .v1()
            .ingresses()
            .inNamespace(namespace)
            .withName(name)
            .require()
            .getSpec();
    for (var rule : spec.getRules()) {
      var tls =
          spec.getTls().stream().filter(it -> it.getHosts().contains(rule.getHost())).findFirst();
      var certificate = certificate(namespace, tls.orElseThrow().getSecretName());
      assertThat(certificate.getIssuerX500Principal().getName()).contains("Pebble");
      assertThat(certificate.getSubjectAlternativeNames())
          .anyMatch(alternative -> alternative.contains(rule.getHost()));
    }
  }

  private static X509Certificate certificate(String namespace, String name)
      throws CertificateException {
    var secret = api.client().secrets().inNamespace(namespace).withName(name).get();
    assertThat(secret).as("the Secret " + name).isNotNull();
    var pem = Base64.getDecoder().decode(secret.getData().get("tls.crt"));
    return (X509Certificate)
        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
  }

  private static void eventually(RunningProgram certManager, ThrowingRunnable assertion) {
    try {
      await()
          .atMost(Duration.ofMinutes(2))
          .pollInterval(Duration.ofSeconds(1))
          .untilAsserted(assertion);
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(certManager.describe(), e);
    }
  }
}
