package network.mandala.operator.telemetry;

import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Exports how the installation's backups went, so that their alerts need no kube-state-metrics. */
public final class BackupMetrics implements Runnable {
  public static final Duration INTERVAL = Duration.ofSeconds(30);

  private static final Logger log = LoggerFactory.getLogger(BackupMetrics.class);

  private final KubernetesClient client;
  private final String namespace;
  private final MultiGauge succeeded;
  private final MultiGauge failed;

  public BackupMetrics(KubernetesClient client, String namespace, MeterRegistry metrics) {
    this.client = client;
    this.namespace = namespace;
    succeeded =
        MultiGauge.builder("mandala.backup.last.success.timestamp.seconds")
            .description("Last successful run of a backup CronJob, or its creation")
            .register(metrics);
    failed =
        MultiGauge.builder("mandala.backup.failed")
            .description("Whether its last scheduled run ended without success")
            .register(metrics);
  }

  @Override
  public void run() {
    try {
      var backups =
          client.batch().v1().cronjobs().inNamespace(namespace).list().getItems().stream()
              .filter(job -> job.getMetadata().getName().startsWith("mandala-backup"))
              .toList();
      publish(succeeded, backups, job -> lastSuccess(job).getEpochSecond());
      publish(failed, backups, job -> hasFailed(job) ? 1 : 0);
    } catch (KubernetesClientException e) {
      log.debug("The backup metrics keep their values", e);
    }
  }

  static Instant lastSuccess(CronJob job) {
    return Instant.parse(
        Objects.requireNonNullElse(
            status(job).getLastSuccessfulTime(), job.getMetadata().getCreationTimestamp()));
  }

  static boolean hasFailed(CronJob job) {
    var status = status(job);
    return status.getActive().isEmpty()
        && status.getLastScheduleTime() != null
        && Instant.parse(status.getLastScheduleTime()).isAfter(lastSuccess(job));
  }

  private static CronJobStatus status(CronJob job) {
    return Objects.requireNonNullElseGet(job.getStatus(), CronJobStatus::new);
  }

  private static void publish(
      MultiGauge gauge, List<CronJob> backups, ToLongFunction<CronJob> value) {
    gauge.register(
        backups.stream()
            .<MultiGauge.Row<?>>map(
                job ->
                    MultiGauge.Row.of(
                        Tags.of("cronjob", job.getMetadata().getName()), value.applyAsLong(job)))
            .toList(),
        true);
  }
}
