package network.mandala.billing.tick;

import static network.mandala.fixtures.StubServer.respond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mandala.accounting.usage.Meter;
import network.mandala.billing.config.BillingConfig;
import network.mandala.billing.metering.Usage;
import network.mandala.billing.metering.WindowRange;
import network.mandala.crds.testing.RunningProgram;
import network.mandala.fixtures.Ports;
import network.mandala.fixtures.StubServer;
import network.mandala.prometheus.PrometheusClient;
import network.mandala.prometheus.PrometheusSettings;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code billing.disk: used} reads from a real Prometheus, for each kind of volume. */
class UsedDiskIT {
  private static final long MIB = 1 << 20;
  private static final Duration MINUTE = Duration.ofMinutes(1);

  /**
   * One project's only claim.
   *
   * @param capacityMib what the operator exports; 0 for nothing
   */
  private record Volume(String project, long usedMib, long fileSystemMib, long capacityMib) {}

  private static final List<Volume> VOLUMES =
      List.of(
          new Volume("block", 100, 974, 1024),
          new Volume("quota", 200, 1024, 1024),
          new Volume("local-path", 30_000, 80_000, 0),
          new Volume("nfs", 30_000, 80_000, 1024),
          new Volume("efs", 30_000, Long.MAX_VALUE / MIB, 1024));

  private final Instant start = Instant.now().truncatedTo(ChronoUnit.MINUTES).minusSeconds(300);

  @TempDir private Path folder;

  @Test
  void onlyAVolumeWithItsOwnFileSystemIsCharged() throws IOException {
    int port = Ports.free();
    var url = URI.create("http://127.0.0.1:" + port);
    var yaml = "{prometheus: {url: '%s', operator: 'job=\"operator\"'}, billing: {disk: used}}";
    var config =
        ConfigReader.load(
            Files.writeString(folder.resolve("billing.yaml"), yaml.formatted(url)),
            Map.of(),
            BillingConfig::read);
    var settings = new PrometheusSettings(url, null, null, "X", "", MINUTE, 1 << 20);
    try (var exporter = StubServer.start();
        var _ = startPrometheus(exporter, port);
        var client = new PrometheusClient(settings, Clock.systemUTC())) {
      var metrics = new BillingMetrics(new SimpleMeterRegistry());
      var reader = new UsageReader(client, config.sources(), config.windows(), metrics);
      await()
          .atMost(MINUTE)
          .ignoreExceptions()
          .until(
              () ->
                  reader.newest(Source.KUBELET, Instant.now()) > 0
                      && reader.newest(Source.OPERATOR, Instant.now()) > 0);
      var disk =
          Metering.all(config.sources(), config.namespacePrefix(), config.disk()).stream()
              .filter(metering -> metering.meter() == Meter.DISK)
              .findFirst()
              .orElseThrow();
      var window = WindowRange.of(start, MINUTE, 1);

      var usages = reader.usage(disk, window, reader.health(Source.KUBELET, window));

      assertThat(usages.stream().collect(Collectors.toMap(Usage::namespace, it -> it.quantity(0))))
          .isEqualTo(
              Map.of(
                  "mandala-project-block",
                  100 * MIB * 60,
                  "mandala-project-quota",
                  200 * MIB * 60));
    }
  }

  /** The scrape of the operator moves its label to exported_namespace, as the chart's does. */
  private RunningProgram startPrometheus(StubServer exporter, int port) throws IOException {
    serve(
        exporter,
        "/kubelet",
        series("kubelet_volume_stats_used_bytes", Volume::usedMib)
            + series("kubelet_volume_stats_capacity_bytes", Volume::fileSystemMib));
    serve(exporter, "/operator", series("mandala_volume_capacity_bytes", Volume::capacityMib));
    Files.writeString(
        folder.resolve("prometheus.yml"),
        """
        global: {scrape_interval: 1s}
        scrape_configs:
        - {job_name: kubelet, metrics_path: /kubelet, static_configs: [{targets: ["127.0.0.1:%d"]}]}
        - {job_name: operator, metrics_path: /operator, static_configs: [{targets: ["127.0.0.1:%1$d"], labels: {namespace: mandala-system}}]}
        """
            .formatted(exporter.port()));
    return RunningProgram.start(
        folder,
        "prometheus-3",
        List.of(
            "--config.file=prometheus.yml",
            "--storage.tsdb.path=data",
            "--web.listen-address=127.0.0.1:" + port));
  }

  /** A sample at each end of the window, so that one scrape brings all of it. */
  private String series(String name, Function<Volume, Long> mebibytes) {
    var text = new StringBuilder();
    for (var volume : VOLUMES.stream().filter(it -> mebibytes.apply(it) > 0).toList()) {
      for (var at : List.of(start, start.plus(MINUTE))) {
        text.append(
            "%s{namespace=\"mandala-project-%s\",persistentvolumeclaim=\"data\"} %d %d\n"
                .formatted(
                    name, volume.project(), mebibytes.apply(volume) * MIB, at.toEpochMilli()));
      }
    }
    return text.toString();
  }

  private static void serve(StubServer exporter, String path, String text) {
    exporter.on(
        path,
        exchange -> {
          exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
          respond(exchange, 200, text);
        });
  }
}
