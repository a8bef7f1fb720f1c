package network.mandala.operator.usage;

import static network.mandala.fixtures.StubServer.respond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import network.mandala.crds.testing.RunningProgram;
import network.mandala.fixtures.Ports;
import network.mandala.fixtures.StubServer;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Prometheus answers: it was told of the last hour at once. */
class MeasurementsIT {

  private static final Duration SCRAPE = Duration.ofSeconds(15);
  private static final int MINUTES = 50;

  @TempDir Path folder;

  @Test
  void saysWhatASporeUsedAndHowFastItAnswered() throws IOException {
    var history = history().getBytes(StandardCharsets.UTF_8);
    var exporter = StubServer.start();
    exporter.on(
        "/metrics",
        exchange -> {
          exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
          respond(exchange, 200, history);
        });
    int port = Ports.free();
    try (exporter;
        var prometheus = prometheus(exporter.port(), port);
        var measurements = measurements(port)) {
      assertThat(measurements.of("mandala-project-demo", "a")).isEqualTo(new Measurement.Awaited());

      measurements.start();

      await(prometheus.describe())
          .atMost(Duration.ofSeconds(30))
          .until(
              () ->
                  measurements.of("mandala-project-demo", "a-green") instanceof Measurement.Taken it
                      // Two sources, each of which is read when its turn comes.
                      && it.cpuMilliSeconds() > 0
                      && it.p99Ms().isPresent());
      var spore = (Measurement.Taken) measurements.of("mandala-project-demo", "a-green");
      // Two pods with half a core and 64 MiB each, for 50 minutes.
      assertThat(spore.cpuMilliSeconds()).isBetween(2_950_000L, 3_050_000L);
      assertThat(spore.memoryMbSeconds()).isBetween(370_000L, 400_000L);
      assertThat(spore.p99Ms().getAsLong()).isBetween(90L, 100L);
      var nobody = (Measurement.Taken) measurements.of("mandala-project-demo", "a");
      assertThat(nobody.cpuMilliSeconds()).isZero();
      assertThat(nobody.p99Ms()).isEmpty();
    }
  }

  @Test
  void saysWhenNobodyAnswers() throws IOException {
    try (var measurements = measurements(Ports.free())) {
      measurements.start();

      await().until(() -> measurements.of("x", "y").equals(new Measurement.Failed()));
    }
  }

  private static Measurements measurements(int port) throws IOException {
    var yaml =
        "prometheus: {url: 'http://127.0.0.1:%d/', interval: 500ms, edge: 'namespace=\"system\"'}";
    return new Measurements(
        OperatorConfig.read(new ConfigReader(yaml.formatted(port), Map.of())).prometheus(),
        Clock.systemUTC());
  }

  private RunningProgram prometheus(int target, int port) throws IOException {
    Files.writeString(
        folder.resolve("prometheus.yml"),
        """
        global: {scrape_interval: 500ms, scrape_timeout: 400ms}
        scrape_configs:
        - {job_name: cadvisor, static_configs: [{targets: ["127.0.0.1:%d"]}], honor_labels: true}
        - {job_name: edge, static_configs: [{targets: ["127.0.0.1:%1$d"], labels: {namespace: system}}]}
        """
            .formatted(target));
    return RunningProgram.start(
        folder,
        "prometheus-3",
        List.of(
            "--config.file=" + folder.resolve("prometheus.yml"),
            "--storage.tsdb.path=" + folder.resolve("data"),
            "--web.listen-address=127.0.0.1:" + port));
  }

  /** Each series with its time, so that one scrape brings all of them. */
  private static String history() {
    var text = new StringBuilder();
    var began = Instant.now().minus(Duration.ofMinutes(MINUTES));
    BiConsumer<String, Integer> uses =
        (ofPod, share) -> {
          var labels = "{namespace=\"mandala-project-demo\",%s}".formatted(ofPod);
          for (int i = 0; i <= MINUTES * 4; i++) {
            long at = began.plus(SCRAPE.multipliedBy(i)).toEpochMilli();
            if (share > 0) {
              text.append(
                  "container_cpu_usage_seconds_total%s %s %d\n".formatted(labels, i * 7.5, at));
            }
            text.append(
                "container_memory_working_set_bytes%s %d %d\n"
                    .formatted(labels, share * (64 << 20), at));
          }
        };
    uses.accept("pod=\"a-green-blue-5d4f-x2x\"", 1);
    uses.accept("pod=\"a-green-blue-5d4f-x2x\",container=\"spore\"", 1);
    // Under gVisor, a container has no CPU series, and its memory is zero.
    uses.accept("pod=\"a-green-blue-5d4f-y3y\"", 1);
    uses.accept("pod=\"a-green-blue-5d4f-y3y\",container=\"spore\"", 0);
    // An agent's pod may have a name like a spore's.
    uses.accept("pod=\"a-green-blue-5d4f-z4z\"", 1);
    uses.accept("pod=\"a-green-blue-5d4f-z4z\",container=\"agent\"", 1);
    for (var bound : List.of("0.05", "0.1", "+Inf")) {
      for (int i = 0; i <= MINUTES * 4; i++) {
        text.append(
            "mandala_edge_answer_seconds_bucket{namespace=\"mandala-project-demo\",app=\"a-green\",le=\"%s\"} %d %d\n"
                .formatted(
                    bound,
                    "0.05".equals(bound) ? i : i * 10,
                    began.plus(SCRAPE.multipliedBy(i)).toEpochMilli()));
      }
    }
    return text.toString();
  }
}
