package network.mandala.operator.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import network.mandala.crds.testing.RunningProgram;
import network.mandala.fixtures.Ports;
import network.mandala.fixtures.StubServer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chart's monitors, and its alert rules in a real Prometheus. */
class MonitoringIT {

  private static final String VALUES =
      "domain=a.example,crds.install=false,metrics.podMonitor.enabled=true,metrics.prometheusRule.enabled=true";

  /** Each line has a series, its healthy value and its broken value. */
  private static final Path SERIES = Path.of("src/test/resources/chart/alert-series.txt");

  private static List<JsonNode> objects;
  private static JsonNode rules;

  private enum State {
    DOWN,
    HEALTHY,
    BROKEN
  }

  private volatile State state = State.DOWN;

  @BeforeAll
  static void render() throws Exception {
    objects =
        Helm.objects(
            "--set",
            VALUES,
            "--set",
            "gateway.enabled=true,network.enabled=true,billing.prometheus.url=http://p.example",
            "--namespace=elsewhere",
            "--set=backup.schedule=@daily,backup.alertAfterHours=200");
    rules = Helm.named(objects, "PrometheusRule", "mandala").path("spec");
  }

  @Test
  void everyProcessIsScrapedAtAPortThatItsPolicyOpens() {
    for (var deployment : Helm.ofKind(objects, "Deployment")) {
      var name = deployment.at("/metadata/name").asText();
      var pod = deployment.at("/spec/template");
      var monitor = Helm.named(objects, "PodMonitor", name).path("spec");
      var port = monitor.at("/podMetricsEndpoints/0/port");

      assertThat(monitor.path("selector")).isEqualTo(deployment.at("/spec/selector"));
      assertThat(pod.at("/spec/containers/0/ports"))
          .filteredOn(it -> it.path("name").equals(port))
          .extracting(it -> it.path("containerPort").asText())
          .containsExactly(pod.at("/metadata/annotations/prometheus.io~1port").asText());
      assertThat(Helm.named(objects, "NetworkPolicy", name).at("/spec/ingress"))
          .filteredOn(rule -> rule.findValues("port").contains(port))
          // The bridge also reads the list of providers at the market's port.
          .filteredOn(rule -> !rule.path("from").valueStream().allMatch(MonitoringIT::isOurBridge))
          .singleElement()
          .asString()
          .contains("mandala.network/project", "DoesNotExist");
    }
  }

  private static boolean isOurBridge(JsonNode peer) {
    return !peer.has("namespaceSelector")
        && peer.findPath("app.kubernetes.io/component").asText().equals("bridge");
  }

  @Test
  void nothingIsScrapedTwiceOrExpectedWhereItIsDisabled() throws Exception {
    var few =
        Helm.objects(
            "--set", VALUES, "--set", "ledger.enabled=false,metrics.serviceMonitor.enabled=true");

    assertThat(Helm.ofKind(few, "PodMonitor"))
        .extracting(it -> it.at("/metadata/name").asText())
        .containsExactly("mandala-activator", "mandala-registry");
    assertThat(Helm.named(few, "PrometheusRule", "mandala").path("spec").findValuesAsText("name"))
        .containsExactly("mandala-activator", "mandala-nodes", "mandala-operator");
  }

  @Test
  void aBackupIsOverdueAfterTheConfiguredTime() {
    assertThat(rules.findValuesAsText("expr")).anyMatch(it -> it.endsWith("> 200 * 3600"));
    assertThat(Helm.named(objects, "ConfigMap", "mandala-operator").path("data").toString())
        .contains("backupOverdueHours: 200");
  }

  @Test
  void billingEvaluatesTheSameRules() throws IOException {
    var file = Helm.named(objects, "ConfigMap", "mandala-billing").at("/data/rules.json").asText();

    assertThat(Helm.yaml(file)).isEqualTo(rules);
  }

  @Test
  void onlyANewInstallationEnforcesDiskLimitsByItself() throws Exception {
    assertThat(enforces(objects)).isTrue();
    assertThat(enforces(Helm.objects("--set", VALUES, "--is-upgrade"))).isFalse();
    assertThat(enforces(Helm.objects("--set", VALUES + ",diskLimits.mode=enforce", "--is-upgrade")))
        .isTrue();
  }

  private static boolean enforces(List<JsonNode> chart) throws IOException {
    var file = Helm.named(chart, "ConfigMap", "mandala-operator").at("/data/config.yaml").asText();
    return Helm.yaml(file).at("/diskLimits/enforce").asBoolean();
  }

  /** Micrometer replaces dots, and adds a suffix to counters and timers. */
  @Test
  void theRulesUseMetersThatTheCodeRegisters() throws IOException {
    var meters = new TreeSet<String>();
    var literal = Pattern.compile("\"((?:mandala|node)[._][a-z._]+)\"");
    for (var module :
        List.of(
            "operator",
            "billing",
            "lib/money/wallet",
            "services/activator",
            "services/bridge",
            "services/gateway")) {
      try (var files = Files.walk(Path.of("..", module, "src/main/java"))) {
        for (var file : files.filter(Files::isRegularFile).toList()) {
          literal
              .matcher(Files.readString(file))
              .results()
              .forEach(it -> meters.add(it.group(1).replace('.', '_')));
        }
      }
    }

    var used =
        Pattern.compile("\\b(mandala|node)_\\w+")
            .matcher(rules.toString())
            .results()
            .map(it -> it.group().replaceFirst("_(total|seconds_count)$", ""));

    assertThat(used).isNotEmpty().isSubsetOf(meters);
  }

  @Test
  void everyAlertIsActiveOnlyWhileItsProblemExists(@TempDir Path folder) throws Exception {
    var target = StubServer.start();
    target.on("/metrics", this::serveMetrics);
    Files.writeString(folder.resolve("rules.yml"), rules.toString());
    Files.writeString(
        folder.resolve("prometheus.yml"),
"""
global: {scrape_interval: 500ms, evaluation_interval: 500ms}
rule_files: [rules.yml]
scrape_configs: [{job_name: mandala, honor_labels: true, static_configs: [{targets: ["127.0.0.1:%d"]}]}]
"""
            .formatted(target.port()));
    var address = "127.0.0.1:" + Ports.free();
    try (target;
        var _ =
            RunningProgram.start(
                folder,
                "prometheus-3",
                List.of(
                    "--config.file=prometheus.yml",
                    "--storage.tsdb.path=data",
                    "--web.listen-address=" + address))) {
      awaitAlerts(
          address, List.of("MandalaNoLeader", "MandalaBillingDown", "MandalaBackupUnmonitored"));
      state = State.HEALTHY;
      awaitAlerts(address, List.of());
      state = State.BROKEN;
      awaitAlerts(
          address,
          rules.findValuesAsText("alert").stream()
              .filter(name -> !name.matches("MandalaBillingDown|MandalaBackupUnmonitored"))
              .toList());
    }
  }

  private void serveMetrics(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
    exchange.sendResponseHeaders(200, 0);
    for (var line : Files.readAllLines(SERIES)) {
      var fields = line.split(" ", -1);
      var value =
          switch (state) {
            case DOWN -> "absent";
            case HEALTHY -> fields[1];
            case BROKEN -> fields[2];
          };
      if (!value.equals("absent")) {
        var number = value.replace("growing", Long.toString(Instant.now().getEpochSecond()));
        exchange.getResponseBody().write((fields[0] + " " + number + "\n").getBytes(UTF_8));
      }
    }
  }

  private static void awaitAlerts(String address, List<String> names) {
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              try (var body =
                  URI.create("http://" + address + "/api/v1/alerts").toURL().openStream()) {
                assertThat(
                        Helm.yaml(new String(body.readAllBytes(), UTF_8))
                            .findValuesAsText("alertname"))
                    .containsExactlyInAnyOrderElementsOf(names);
              }
            });
  }
}
