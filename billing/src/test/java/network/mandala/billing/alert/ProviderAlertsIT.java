package network.mandala.billing.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mandala.crds.testing.RunningProgram;
import network.mandala.fixtures.Ports;
import network.mandala.fixtures.StubServer;
import network.mandala.http.Json;
import network.mandala.identity.PrivateKey;
import network.mandala.ledger.testing.MySqlServer;
import network.mandala.prometheus.PromQuery;
import network.mandala.prometheus.PrometheusClient;
import network.mandala.prometheus.PrometheusSettings;
import network.mandala.prometheus.SampleRules;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** With a real Prometheus, ledger and mail server. The rule's disk is full from minute 10 to 40. */
class ProviderAlertsIT {
  @RegisterExtension static final MySqlServer mysql = MySqlServer.alone();

  private static final String RULES =
      """
      {"groups": [{"rules": [
        {"alert": "Broken", "expr": "no such ("},
        {"alert": "Noise", "expr": "vector(1)", "labels": {"severity": "info"}},
        {"alert": "DiskFull", "for": "5m", "labels": {"severity": "critical"},
         "expr": "label_replace(vector(time()) >= 600 < 2400, 'disk', 'sda', '', '')",
         "annotations": {"summary": "Disk {{ $labels.disk }} is full."}}]}]}
      """;
  private static final String FIRING =
      "[CRITICAL] DiskFull at host.test\nDisk sda is full. (disk=sda)\n";
  private static final String RESOLVED =
      "[RESOLVED] DiskFull at host.test\nThis alert no longer fires. (disk=sda)\n";

  @TempDir private Path folder;

  private final GreenMail mail = new GreenMail(new ServerSetup(0, "127.0.0.1", "smtp"));
  private final List<String> posted = new CopyOnWriteArrayList<>();
  private final String recipient = UUID.randomUUID().toString();
  private volatile int status = 204;
  private Instant now = Instant.EPOCH;
  private int port;
  private final StubServer hook = StubServer.start();
  private RunningProgram prometheus;
  private PrometheusClient client;
  private ProviderAlerts alerts;

  @BeforeEach
  void start() throws IOException {
    mail.start();
    hook.on(
        "/",
        exchange -> {
          var body = Json.PLAIN.readTree(exchange.getRequestBody());
          if (status == 204 && exchange.getRequestHeaders().containsKey(WebhookSignature.HEADER)) {
            posted.add(body.path("text").asText());
          }
          exchange.sendResponseHeaders(status, -1);
        });
    port = Ports.free();
    client =
        new PrometheusClient(
            new PrometheusSettings(
                URI.create("http://127.0.0.1:" + port),
                null,
                null,
                "X",
                "",
                Duration.ofMinutes(1),
                1 << 20),
            Clock.systemUTC());
    Files.writeString(folder.resolve("prometheus.yml"), "{}");
    Files.writeString(folder.resolve("rules.json"), RULES);
    startPrometheus();
    alerts = newProcess();
  }

  @AfterEach
  void stop() {
    alerts.close();
    client.close();
    prometheus.close();
    hook.close();
    mail.stop();
  }

  @Test
  void anAlertIsToldOnceAndResolvedOnceAcrossRestartsAndReplicas() throws Exception {
    runAt(0, 10, 14);
    assertThat(posted).isEmpty();
    runAt(15, 16);
    assertThat(posted).containsExactly(FIRING);

    try (var replica = alerts) {
      alerts = newProcess();
      runAt(17, 23, 39, 41);
      assertThat(posted).containsExactly(FIRING);
      runAt(45, 46);
      replica.runRound();
    }

    assertThat(posted).containsExactly(FIRING, RESOLVED);
    assertThat(mail.getReceivedMessages())
        .extracting(message -> message.getSubject())
        .containsExactly("[CRITICAL] DiskFull at host.test", "[RESOLVED] DiskFull at host.test");
    assertThat(mail.getReceivedMessages()[0].getContent().toString()).contains("Disk sda is full.");
  }

  @Test
  void aRecipientThatWasDownIsToldLaterAndTheOthersAreNotToldAgain() {
    status = 503;
    runAt(10, 15, 16);
    status = 204;
    runAt(17, 18);

    assertThat(posted).containsExactly(FIRING);
    assertThat(mail.getReceivedMessages()).hasSize(1);
  }

  @Test
  void anAlertIsToldWhileTheLedgerIsDown() {
    runAt(10);
    mysql.kill();
    try {
      runAt(15, 16);
      assertThat(posted).containsExactly(FIRING);
    } finally {
      mysql.start();
    }

    runAt(17, 45);

    assertThat(posted).containsExactly(FIRING, RESOLVED);
  }

  @Test
  void anOutageOfPrometheusIsToldAndResolvesNothing() {
    runAt(10, 15);
    prometheus.close();
    runAt(16, 21, 30);
    assertThat(posted).hasSize(2).last().asString().startsWith("[CRITICAL] MandalaPrometheusDown");

    startPrometheus();
    runAt(31, 37);

    assertThat(posted).hasSize(3).last().asString().startsWith("[RESOLVED] MandalaPrometheusDown");
  }

  private void runAt(int... minutes) {
    for (int minute : minutes) {
      now = Instant.ofEpochSecond(60L * minute);
      alerts.runRound();
    }
  }

  private void startPrometheus() {
    prometheus =
        RunningProgram.start(
            folder,
            "prometheus-3",
            List.of(
                "--config.file=" + folder.resolve("prometheus.yml"),
                "--storage.tsdb.path=" + folder.resolve(UUID.randomUUID().toString()),
                "--web.listen-address=127.0.0.1:" + port));
    var query = new PromQuery("vector(1)", now, new SampleRules(0, Long.MAX_VALUE, 1, 1));
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> client.ask(query, _ -> {}) != null);
  }

  private ProviderAlerts newProcess() throws IOException {
    var in =
        new ConfigReader(
            """
        alerts:
          node: host.test
          mail: {host: 127.0.0.1, port: %d, encryption: none, from: billing@your-company.io}
          webhooks: {allowHttp: true, allowAddresses: [127.0.0.1/32]}
          provider: {emails: [%s@your-company.io], webhooks: ["http://127.0.0.1:%d/%2$s"], rulesFile: "%s"}
        """
                .formatted(
                    mail.getSmtp().getPort(), recipient, hook.port(), folder.resolve("rules.json")),
            Map.of());
    var channels = AlertSettings.read(in);
    var settings = ProviderAlertSettings.read(in, channels);
    in.failIfAnyProblem();
    return new ProviderAlerts(
        settings,
        channels,
        client,
        mysql.ledger().database(),
        PrivateKey.parse("11".repeat(32)),
        () -> now);
  }
}
