package network.mandala.operator.database;

import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.crds.agent.DatabaseCopy;
import network.mandala.crds.agent.DatabaseRequest;
import network.mandala.crds.agent.DatabaseRequestState;
import network.mandala.crds.agent.DatabaseStatus;
import network.mandala.operator.reconcile.Hashes;
import network.mandala.operator.reconcile.Jobs;
import network.mandala.operator.reconcile.Labels;

/** The backups and restores of one database: requests, progress and desired objects. Pure. */
public final class DatabaseBackups {

  private final DatabaseEngine engine;
  private final String name;
  private final Map<String, String> annotations;
  private final DatabaseStatus before;
  private final List<Job> jobs;
  private final List<Pod> pods;

  /**
   * @param annotations of the Agent
   * @param before the status as it was written last; null when there is none
   * @param jobs of the agent
   * @param pods of the Jobs of this database
   */
  public DatabaseBackups(
      String agent,
      DatabaseEngine engine,
      Map<String, String> annotations,
      DatabaseStatus before,
      List<Job> jobs,
      List<Pod> pods) {
    this.engine = engine;
    this.name = DatabaseInput.name(agent, engine);
    this.annotations = annotations == null ? Map.of() : annotations;
    this.before = before;
    this.jobs =
        jobs.stream()
            .filter(job -> engine.word().equals(job.getMetadata().getLabels().get(Labels.DATABASE)))
            .toList();
    this.pods = pods;
  }

  /** The state of the latest request; null if there never was one. */
  public DatabaseRequest request(DatabaseTask task) {
    var id = annotations.getOrDefault(task.annotation(engine), "");
    var known =
        before == null ? null : task == DatabaseTask.BACKUP ? before.backup() : before.restore();
    if (id.isEmpty() || (known != null && known.id().equals(id) && isOver(known))) {
      return known;
    }
    if (id.length() > 253) {
      return new DatabaseRequest(
          id.substring(0, 253),
          DatabaseRequestState.FAILED,
          "The request is too long: the limit is 253 characters.");
    }
    if (task == DatabaseTask.RESTORE && copyOf(id).isEmpty()) {
      return new DatabaseRequest(
          id,
          DatabaseRequestState.FAILED,
          "The request names no backup: names look like 20260301T120000Z.");
    }
    return job(task, id)
        .map(job -> of(job, id))
        .orElseGet(
            () ->
                new DatabaseRequest(
                    id,
                    DatabaseRequestState.RUNNING,
                    "Waiting for %s to become ready.".formatted(engine.title())));
  }

  /** The backups that the last Job reported, newest first. */
  public List<DatabaseCopy> list() {
    return DatabaseReport.newest(pods)
        .map(DatabaseReport::copies)
        .orElseGet(() -> before == null ? List.of() : before.backups());
  }

  /** Why the last scheduled backup failed; empty if it did not. */
  public Optional<String> scheduleFault() {
    var scheduled =
        pods.stream()
            .filter(
                pod ->
                    pod.getMetadata()
                        .getLabels()
                        .getOrDefault("batch.kubernetes.io/job-name", "")
                        .startsWith(BackupCronJob.nameFor(name) + "-"))
            .toList();
    return scheduled.stream()
        .flatMap(DatabaseReport::ends)
        .filter(end -> end.getFinishedAt() != null)
        .max(
            Comparator.comparing(ContainerStateTerminated::getFinishedAt)
                .thenComparing(ContainerStateTerminated::getExitCode))
        .filter(last -> last.getExitCode() != 0)
        .map(last -> failureOutput(scheduled));
  }

  /** Identifies the restore that requires a server restart; empty if none does. */
  public String restored(String live) {
    if (engine != DatabaseEngine.MONGO) {
      return "";
    }
    var request = request(DatabaseTask.RESTORE);
    return request != null && request.state() == DatabaseRequestState.DONE
        ? Hashes.hex(request.id(), 16)
        : live;
  }

  /**
   * The backup objects in apply order.
   *
   * @param volumeSize of the live backup volume; null if there is none
   * @param ready whether the server is ready
   */
  public List<HasMetadata> desired(DatabaseInput input, String volumeSize, boolean ready) {
    var desired = new ArrayList<HasMetadata>();
    var asked = new ArrayList<Job>();
    for (var task : DatabaseTask.values()) {
      var request = request(task);
      if (request != null
          && request.state() == DatabaseRequestState.RUNNING
          && (ready || job(task, request.id()).isPresent())) {
        asked.add(
            DatabaseJob.desired(
                input,
                task,
                request.id(),
                task == DatabaseTask.RESTORE ? copyOf(request.id()).orElseThrow() : ""));
      }
    }
    if (volumeSize != null || input.spec().backup() != null || !asked.isEmpty()) {
      desired.add(DatabaseVolume.ofBackups(input, volumeSize));
    }
    if (input.spec().backup() != null) {
      desired.add(BackupCronJob.desired(input));
    }
    desired.addAll(asked);
    // Keep finished Jobs until they expire, so that their logs stay readable.
    jobs.stream()
        .filter(
            job ->
                asked.stream()
                    .noneMatch(
                        other -> other.getMetadata().getName().equals(job.getMetadata().getName())))
        .forEach(desired::add);
    return desired;
  }

  /** The name of the backup volume. */
  public static String volumeOf(String agent, DatabaseEngine engine) {
    return DatabaseVolume.backupsName(DatabaseInput.name(agent, engine));
  }

  private DatabaseRequest of(Job job, String id) {

    var mine =
        pods.stream()
            .filter(
                pod ->
                    job.getMetadata()
                        .getName()
                        .equals(pod.getMetadata().getLabels().get("batch.kubernetes.io/job-name")))
            .toList();
    if (Jobs.hasCondition(job, "Complete")) {
      return new DatabaseRequest(
          id,
          DatabaseRequestState.DONE,
          DatabaseReport.newest(mine).map(DatabaseReport::name).orElse("Done."));
    }
    if (Jobs.hasCondition(job, "Failed")) {
      return new DatabaseRequest(id, DatabaseRequestState.FAILED, failureOutput(mine));
    }
    return new DatabaseRequest(id, DatabaseRequestState.RUNNING, "The Job is running.");
  }

  private static String failureOutput(List<Pod> pods) {
    var output =
        pods.stream()
            .flatMap(DatabaseReport::ends)
            .filter(end -> end.getExitCode() != 0)
            .map(end -> end.getMessage() == null ? "" : end.getMessage().strip())
            .filter(message -> !message.isEmpty())
            .reduce((first, second) -> second)
            .orElse(
                "The Job failed without output. It may have exceeded the quota or its deadline.");
    var redacted = DatabaseCredentials.redact(output);
    return redacted.substring(Math.max(0, redacted.length() - 1000));
  }

  private Optional<Job> job(DatabaseTask task, String id) {
    var wanted = DatabaseJob.nameFor(name, task, id);
    return jobs.stream().filter(job -> job.getMetadata().getName().equals(wanted)).findFirst();
  }

  private static boolean isOver(DatabaseRequest request) {
    return request.state() == DatabaseRequestState.DONE
        || request.state() == DatabaseRequestState.FAILED;
  }

  /** The backup that a request names before its first {@code @}. */
  private static Optional<String> copyOf(String id) {
    int end = id.indexOf('@');
    var copy = end < 0 ? id : id.substring(0, end);
    return DatabaseReport.NAME.matcher(copy).matches() ? Optional.of(copy) : Optional.empty();
  }
}
