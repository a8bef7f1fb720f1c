package network.mandala.operator.agent.decide.database;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mandala.crds.agent.DatabaseStatus;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.agent.decide.data.DataJobs;
import network.mandala.operator.agent.decide.data.ReleaseCommands;
import network.mandala.operator.agent.decide.observed.ObservedDatabases;
import network.mandala.operator.agent.decide.release.DatabaseUse;
import network.mandala.operator.database.DatabaseBackups;
import network.mandala.operator.database.DatabaseEngine;
import network.mandala.operator.database.DatabaseInput;
import network.mandala.operator.database.DatabaseStatefulSet;
import network.mandala.operator.database.DatabaseTask;
import network.mandala.operator.reconcile.Jobs;
import network.mandala.operator.reconcile.Labels;

/** What is asked of one database, and what is at work on it. Pure. */
public record DatabaseWork(ObservedDatabases observed, DatabaseEngine engine) {
  public static Stream<DatabaseWork> all(ObservedDatabases observed) {
    return Stream.of(DatabaseEngine.values()).map(engine -> new DatabaseWork(observed, engine));
  }

  /** The requests that may never start again, as the annotations that their Agent still lacks. */
  public static Map<String, String> newMarks(
      ObservedDatabases observed, List<DatabaseInput> databases) {
    var marks = new TreeMap<String, String>();
    for (var engine : DatabaseEngine.values()) {
      boolean exists = databases.stream().anyMatch(database -> database.engine() == engine);
      marks.putAll(new DatabaseWork(observed, engine).backups().newMarks(exists));
    }
    return marks;
  }

  /** The stored statuses, with the results of the Jobs that have ended since they were written. */
  public static List<DatabaseStatus> statusesWithResults(ObservedDatabases observed) {
    return observed.status().databases().stream()
        .flatMap(
            stored ->
                DatabaseEngine.parse(stored.name())
                    .map(engine -> new DatabaseWork(observed, engine).withResults(stored))
                    .stream())
        .toList();
  }

  private DatabaseStatus withResults(DatabaseStatus stored) {
    var backups = backups();
    return new DatabaseStatus(
        stored.name(),
        stored.state(),
        stored.secret(),
        stored.rotation(),
        backups.list(),
        backups.request(DatabaseTask.BACKUP),
        backups.request(DatabaseTask.RESTORE),
        stored.version(),
        backups.request(DatabaseTask.DELETE));
  }

  public boolean hasRequest() {
    return wantsRestart() || pending().findAny().isPresent();
  }

  /** The server must keep running, with its password. */
  boolean isInUse() {
    return hasTask() || hasReleaseCommand();
  }

  /** For a new password, other data or other settings. */
  public boolean wantsRestart() {
    return wantsRotation()
        || replacedClaims().findAny().isPresent()
        || engine
            .in(observed.spec().databases())
            .flatMap(
                spec ->
                    server().filter(live -> !DatabaseStatefulSet.hasSettingsOf(live, engine, spec)))
            .isPresent();
  }

  /** The claims that the server still has, although 'mandala data restore' has chosen another. */
  public Stream<String> replacedClaims() {
    var pods =
        observed.podsOf(Labels.COMPONENT_DATABASE).stream()
            .filter(pod -> isOfDatabase(pod) && !DataJobs.hasEnded(pod))
            .map(Pod::getSpec);
    var template = server().stream().map(server -> server.getSpec().getTemplate().getSpec());
    var chosen = observed.volumes().find(DatabaseInput.name(observed.name(), engine));
    return Stream.concat(template, pods)
        .flatMap(
            pod ->
                chosen
                    .flatMap(claim -> DatabaseStatefulSet.otherClaim(pod, claim.name()))
                    .stream());
  }

  Optional<StatefulSet> server() {
    var name = DatabaseInput.name(observed.name(), engine);
    return observed.servers().stream()
        .filter(server -> server.getMetadata().getName().equals(name))
        .findFirst();
  }

  boolean wantsRotation() {
    return !DatabaseUse.currentRotation(observed, engine)
        .equals(DatabaseUse.requestedRotation(observed, engine));
  }

  public boolean admitsReleaseCommand() {
    return !wantsRestart() && !isRestoring() && pending().noneMatch(DatabaseTask.RESTORE::equals);
  }

  Stream<DatabaseTask> pending() {
    return backups().pending().stream();
  }

  boolean isRestoring() {
    return tasks()
        .anyMatch(
            job -> DataJobs.isOpen(job) && !Jobs.isSuspended(job) && backups().isRestore(job));
  }

  boolean hasTask() {
    return tasks().anyMatch(job -> DataJobs.hasBegun(observed, job))
        || DataJobs.endingPods(observed).anyMatch(this::isOfDatabase);
  }

  /** A suspended one counts, because its agent may resume it at any moment. */
  boolean hasReleaseCommand() {
    var name = DatabaseInput.name(observed.name(), engine);
    return ReleaseCommands.isRunning(observed)
        || observed.siblings().dataJobs().stream()
            .anyMatch(job -> DataJobs.isOpen(job) && DataJobs.uses(job, name));
  }

  Stream<Job> tasks() {
    return observed.jobs().stream().filter(job -> DataJobs.includes(job) && isOfDatabase(job));
  }

  private boolean isOfDatabase(HasMetadata object) {
    return engine.word().equals(Labels.label(object, LabelKeys.DATABASE));
  }

  DatabaseBackups backups() {
    return new DatabaseBackups(
        observed.name(),
        engine,
        observed.agent().getMetadata().getAnnotations(),
        lastStatus(),
        observed.jobs(),
        observed.podsOf(Labels.COMPONENT_DATABASE_JOB).stream().filter(this::isOfDatabase).toList(),
        volumeRefusal().orElse(""));
  }

  /** Why there is no volume of backups, although a Job has needed it. */
  Optional<String> volumeRefusal() {
    var volumes = observed.volumes();
    return volumes
        .find(DatabaseInput.name(observed.name(), engine))
        .flatMap(claim -> claim.annotation(ObjectAnnotations.BACKUPS_REFUSAL))
        .filter(_ -> volumes.find(DatabaseBackups.volumeOf(observed.name(), engine)).isEmpty());
  }

  /** A database that returns brings its list of backups, and must not repeat its last restore. */
  private DatabaseStatus lastStatus() {
    var current =
        observed.status().databases().stream()
            .filter(database -> engine.word().equals(database.name()))
            .findFirst();
    var saved =
        observed
            .volumes()
            .find(DatabaseBackups.volumeOf(observed.name(), engine))
            .flatMap(claim -> claim.annotation(ObjectAnnotations.DATABASE_STATUS))
            .map(json -> Serialization.unmarshal(json, DatabaseStatus.class));
    if (current.isEmpty() || saved.isEmpty()) {
      return current.or(() -> saved).orElse(null);
    }
    var status = current.get();
    return new DatabaseStatus(
        status.name(),
        status.state(),
        status.secret(),
        status.rotation(),
        saved.get().backups(),
        status.backup(),
        status.restore(),
        status.version(),
        status.deletion());
  }
}
