package network.mandala.admin.backup;

import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import network.mandala.terminal.Failure;

/** The chart's CronJob, and its Jobs. */
record BackupSchedule(KubernetesClient client, String namespace) {
  static final String NAME = "mandala-backup";

  Optional<CronJob> find() {
    return find(Series.FULL);
  }

  Optional<CronJob> find(Series series) {
    return Optional.ofNullable(
        client
            .batch()
            .v1()
            .cronjobs()
            .inNamespace(namespace)
            .withName(series == Series.FULL ? NAME : NAME + "-ledger")
            .get());
  }

  /** The CronJob owns the Job, so it records the success and deletes the Job in time. */
  Job start(Series series) {
    var cronJob =
        find(series)
            .orElseThrow(
                () ->
                    new Failure(
                        "no backups are scheduled: set the chart's backup.schedule, or use 'mandala backup create'"));
    var jobs = client.batch().v1().jobs().inNamespace(namespace);
    for (var job : jobs.list().getItems()) {
      if (job.hasOwnerReferenceFor(cronJob) && outcome(job).isEmpty()) {
        throw new Failure(
            "a backup is running already: kubectl -n %s logs -f job/%s"
                .formatted(namespace, job.getMetadata().getName()));
      }
    }
    var template = cronJob.getSpec().getJobTemplate();
    var job =
        new JobBuilder()
            .withNewMetadataLike(template.getMetadata())
            .withGenerateName(NAME + "-manual-")
            .withNamespace(namespace)
            .addToAnnotations("cronjob.kubernetes.io/instantiate", "manual")
            .endMetadata()
            .withSpec(template.getSpec())
            .build();
    job.addOwnerReference(cronJob).setController(true);
    return jobs.resource(job).create();
  }

  /** Fails unless the Job succeeds in time. */
  void await(Job started, Duration timeout) {
    var name = started.getMetadata().getName();
    Job job;
    try {
      job =
          client
              .resource(started)
              .waitUntilCondition(
                  found -> found == null || outcome(found).isPresent(),
                  timeout.toSeconds(),
                  TimeUnit.SECONDS);
    } catch (KubernetesClientTimeoutException e) {
      throw new Failure(
          "the backup has not finished, and goes on: kubectl -n %s describe job %s"
              .formatted(namespace, name),
          e);
    }
    if (job == null) {
      throw new Failure("Job %s was deleted before it finished".formatted(name));
    }
    var outcome = outcome(job).orElseThrow();
    if (outcome.getType().equals("Failed")) {
      throw new Failure(
          "Job %s failed:\n%s".formatted(name, lastLines(name).orElse(outcome.getMessage())));
    }
  }

  private static Optional<JobCondition> outcome(Job job) {
    return Stream.ofNullable(job.getStatus())
        .flatMap(status -> status.getConditions().stream())
        .filter(it -> it.getStatus().equals("True") && it.getType().matches("Complete|Failed"))
        .findFirst();
  }

  private Optional<String> lastLines(String job) {
    return client
        .pods()
        .inNamespace(namespace)
        .withLabel("batch.kubernetes.io/job-name", job)
        .list()
        .getItems()
        .stream()
        .max(Comparator.comparing((Pod pod) -> pod.getMetadata().getCreationTimestamp()))
        .flatMap(pod -> pod.getStatus().getContainerStatuses().stream().findFirst())
        .map(container -> container.getState().getTerminated())
        .map(ContainerStateTerminated::getMessage)
        .map(String::strip);
  }
}
