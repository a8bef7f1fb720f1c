package network.mandala.operator.agent.decide.status;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.agent.application.ExportSchedule;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.BackupOwner;
import network.mandala.crds.agent.BackupState;
import network.mandala.crds.agent.BackupStatus;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.kubernetes.tenant.ConditionMessage;
import network.mandala.operator.agent.decide.database.AgentDatabases;
import network.mandala.operator.agent.decide.database.DatabaseWork;
import network.mandala.operator.agent.decide.database.OwnBackups;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.plan.Schedules;
import network.mandala.operator.database.BackupCronJob;
import network.mandala.operator.database.DatabaseBackups;
import network.mandala.operator.database.DatabaseInput;
import network.mandala.operator.reconcile.Conditions;

/**
 * The newest good backups of an agent's data, and whether they are too old. The age decides, so a
 * cause that nobody has foreseen raises the alarm too. Pure.
 */
record BackupStatuses(Observed observed, Instant now) {
  private static final int MAX_MESSAGE = 2500;

  /**
   * One owner's backups of one claim, or the exports, which have no {@code volume}. Without any,
   * {@code newest} is null, and so is {@code note} if the last run left none.
   */
  private record Series(
      String name, String volume, BackupOwner owner, Instant newest, String note) {
    Series(AgentClaim claim, BackupOwner owner, Instant newest, String note) {
      this(claim.part().word(), claim.name(), owner, newest, note);
    }
  }

  List<BackupStatus> all() {
    var all = new ArrayList<BackupStatus>();
    var volumes = observed.volumes();
    if (observed.spec().storage() != null) {
      volumes.find(observed.names().volume()).map(this::ofProvider).ifPresent(all::add);
    }
    for (var database : AgentDatabases.named(observed.databases(), false)) {
      volumes
          .find(database.name())
          .ifPresent(claim -> all.addAll(List.of(ofTenant(claim, database), ofProvider(claim))));
    }
    ExportSchedule.of(observed.agent()).map(this::ofExports).ifPresent(all::add);
    return all;
  }

  /** Empty unless one is overdue. */
  static Optional<Condition> condition(List<BackupStatus> all) {
    var overdue = all.stream().filter(it -> it.state() == BackupState.OVERDUE).toList();
    if (overdue.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Conditions.met(
            AgentCondition.BACKUP_OVERDUE,
            overdue.stream().anyMatch(it -> it.owner() == BackupOwner.TENANT)
                ? AgentReason.SCHEDULED_BACKUP_MISSING
                : AgentReason.PROVIDER_BACKUP_MISSING,
            describe(overdue)));
  }

  /** The words about all of them come first, because every later line counts as a log. */
  private static String describe(List<BackupStatus> overdue) {
    var words = overdue.stream().map(BackupStatuses::describe).collect(Collectors.joining(" "));
    var logs =
        overdue.stream()
            .map(backup -> ConditionMessage.parse(backup.message()).log())
            .filter(log -> !log.isEmpty())
            .collect(Collectors.joining("\n"));
    return logs.isEmpty() ? words : words + ConditionMessage.ITS_LOG + "\n" + logs;
  }

  private static String describe(BackupStatus backup) {
    return "The %s's backup of %s is overdue%s. %s"
        .formatted(
            backup.owner() == BackupOwner.TENANT ? "agent" : "provider",
            backup.name(),
            backup.newestAt() == null ? "" : "; the newest is from " + backup.newestAt(),
            ConditionMessage.firstLine(backup.message()));
  }

  private BackupStatus ofTenant(AgentClaim claim, DatabaseInput database) {
    var backups = new OwnBackups(new DatabaseWork(observed.databases(), database.engine()));
    var series =
        new Series(
            claim,
            BackupOwner.TENANT,
            newest(backups.times()).orElse(null),
            backups.notes().map(BackupStatuses::shortened).orElse(null));
    var engine = database.engine().word();
    if (database.spec().backup() == null) {
      return unscheduled(
          series,
          "Schedule backups with 'mandala agent set %s databases.%s.backup.schedule=@daily'."
              .formatted(observed.name(), engine));
    }
    if (backups.isStopped()) {
      return unscheduled(series, "The schedule rests while the database is stopped.");
    }
    var cron = BackupCronJob.schedule(database);
    var failure =
        Schedules.nextInUtc(cron, now).isPresent()
            ? backups.failure(now)
            : Optional.of(
                "Its schedule names no time that exists: correct databases.%s.backup.schedule."
                    .formatted(engine));
    return scheduled(
        series,
        cron,
        last ->
            failure.isPresent()
                ? Instant.MIN
                : Schedules.nextInUtc(cron, last).orElse(last).plus(BackupCronJob.LONGEST_RUN),
        failure.or(backups::obstacle).orElse(""),
        "Hint: Run 'mandala database backup %s %s', which makes one or says why it cannot."
            .formatted(observed.name(), engine));
  }

  private BackupStatus ofExports(ExportSchedule exports) {
    var series =
        new Series(
            ExportSchedule.BACKUP_NAME,
            null,
            BackupOwner.TENANT,
            newest(exports.newest().stream()).orElse(null),
            shortened("The exports go to " + exports.url()));
    if (ExportSchedule.rests(observed.agent())) {
      return unscheduled(series, "The schedule rests while the agent is stopped.");
    }
    return scheduled(
        series,
        exports.everyHours() + "h",
        last -> last.plus(exports.interval()).plus(BackupCronJob.LONGEST_RUN),
        exports.failure() == null ? "" : "The last export failed: " + exports.failure(),
        "Hint: Run 'mandala agent schedule-export %s' again, which exports at once or says why it cannot."
            .formatted(observed.name()));
  }

  private BackupStatus ofProvider(AgentClaim claim) {
    var series =
        new Series(
            claim, BackupOwner.PROVIDER, newest(claim.backedUpAt().stream()).orElse(null), null);
    var age = observed.settings().providerBackupAge();
    if (age.isZero()) {
      return unscheduled(series, "The provider has scheduled no backups of volumes.");
    }
    if (claim.isUnbound()) {
      return unscheduled(series, "No pod has used the volume yet.");
    }
    var advice =
        "Tell the provider, and keep a copy yourself. Hint: Use 'mandala %s'."
            .formatted(
                claim.baseName().equals(observed.names().volume())
                    ? "agent cp"
                    : "database export");
    return scheduled(
        series,
        age.toHours() + "h",
        last -> last.plus(age),
        claim
            .annotation(ObjectAnnotations.BACKUP_PROBLEM)
            .map(text -> "In its last backup, the volume " + text)
            .orElse(""),
        advice);
  }

  private Optional<Instant> newest(Stream<Instant> times) {
    return times
        .filter(time -> time.isBefore(now.plus(DatabaseBackups.CLOCK_TOLERANCE)))
        .max(Comparator.naturalOrder());
  }

  private static BackupStatus unscheduled(Series series, String message) {
    return status(series, BackupState.UNSCHEDULED, null, null, message);
  }

  /**
   * A schedule owes nothing for the time before it applied. What is overdue stays so, with its last
   * known cause, until a backup is made: the Job that showed the cause may be gone.
   *
   * @param deadline when the next backup is overdue, from the time of the last one
   * @param knownCause may be empty
   */
  private BackupStatus scheduled(
      Series series,
      String schedule,
      UnaryOperator<Instant> deadline,
      String knownCause,
      String advice) {
    var before =
        observed.status().backups().stream()
            .filter(it -> it.owner() == series.owner() && schedule.equals(it.schedule()))
            .filter(it -> Objects.equals(series.volume(), it.volume()))
            .findFirst();
    var since =
        newest(before.map(BackupStatus::scheduledSince).map(Instant::parse).stream())
            .orElse(now.truncatedTo(ChronoUnit.SECONDS));
    var stillOverdue =
        before
            .filter(it -> it.state() == BackupState.OVERDUE)
            .filter(it -> Objects.equals(it.newestAt(), text(series.newest())));
    var cause = Optional.of(shortened(knownCause)).filter(why -> !why.isBlank());
    var last = Optional.ofNullable(series.newest()).filter(since::isBefore).orElse(since);
    if (stillOverdue.isEmpty() && !now.isAfter(deadline.apply(last))) {
      return status(series, BackupState.SCHEDULED, schedule, since, cause.orElse(series.note()));
    }
    var message =
        cause
            .map(why -> withAdvice(why, advice))
            .or(() -> stillOverdue.map(BackupStatus::message))
            .orElse(advice);
    return status(series, BackupState.OVERDUE, schedule, since, message);
  }

  /** A Job's output is no whole sentence. */
  private static String withAdvice(String cause, String advice) {
    var words = Conditions.sentence(ConditionMessage.firstLine(cause));
    return ConditionMessage.withAdvice(words + "\n" + ConditionMessage.parse(cause).log(), advice);
  }

  private static BackupStatus status(
      Series series, BackupState state, String schedule, Instant since, String message) {
    return new BackupStatus(
        series.name(),
        series.owner(),
        series.volume(),
        state,
        text(series.newest()),
        schedule,
        text(since),
        message);
  }

  private static String shortened(String cause) {
    return cause.length() > MAX_MESSAGE ? cause.substring(0, MAX_MESSAGE) + "…" : cause;
  }

  private static String text(Instant time) {
    return Objects.toString(time, null);
  }
}
