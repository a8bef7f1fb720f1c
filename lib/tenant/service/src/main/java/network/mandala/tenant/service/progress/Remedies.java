package network.mandala.tenant.service.progress;

import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import network.mandala.agent.application.ExportSchedule;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.BackupOwner;
import network.mandala.crds.agent.BackupState;
import network.mandala.crds.agent.BackupStatus;
import network.mandala.crds.agent.RunResult;
import network.mandala.crds.agent.Schedule;
import network.mandala.crds.condition.Actor;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.tenant.api.view.Remedy;

/** The one remedy for each reason of an agent. Pure. */
record Remedies(Agent agent) {

  private static final long MIB_PER_GIB = 1024;
  private static final double BYTES_PER_MIB = 1 << 20;

  private static final long LARGEST_TIMEOUT_NUMBER = 999_999;

  Remedy of(AgentReason reason) {
    if (reason.actor() == Actor.PROVIDER && reason != AgentReason.UNSCHEDULABLE) {
      return askProvider();
    }
    return switch (reason) {
      case OUT_OF_MEMORY -> raiseMemory();
      case RUN_TIMED_OUT -> raiseTimeout();
      case VOLUME_OVERFULL -> raiseVolume();
      case RUN_FAILED, RELEASE_COMMAND_FAILED ->
          ranOutOfMemory(reason) ? raiseMemory() : showLogs();
      case CRASH_LOOPING, UNHEALTHY, ROLLOUT_TIMED_OUT -> showLogs();
      case BUILD_FAILED,
          BUILD_TIMED_OUT,
          ENTRY_MISSING,
          DOCKERFILE_MISSING,
          SOURCE_INVALID,
          SOURCE_NOT_FOUND,
          SOURCE_TOO_LARGE ->
          forAgent(Remedy.SHOW_BUILD_LOG, "Show the build log", "log.build");
      case CONFIGURATION_MISSING ->
          forAgent(Remedy.SHOW_VARIABLES, "Show variables", "variable.list");
      case DATABASE_FAILED -> showDatabases();
      case SCHEDULED_BACKUP_MISSING -> isOnlyTheExportOverdue() ? showSettings() : showDatabases();
      case HOST_TAKEN, DOMAIN_UNVERIFIED, DOMAIN_PROOF_MISSING, CERTIFICATE_REFUSED ->
          new Remedy(Remedy.SHOW_DOMAINS, "Show domains", "domain.list", Map.of());
      // The balance also tells a daily limit from missing money.
      case BALANCE_TOO_LOW, PROJECT_SUSPENDED ->
          new Remedy(Remedy.SHOW_BALANCE, "Show the balance", "billing.balance", Map.of());
      case RUNS_SKIPPED ->
          forAgent(Remedy.RESTART, "Restart, which ends an active run", "agent.restart");
      case RELEASE_NOT_FOUND -> endRollback();
      case PROJECT_BLOCKED, NO_PROJECT -> askProvider();
      default -> showSettings();
    };
  }

  /** For a database or the frontend, which have neither the program's memory nor its log. */
  Remedy ofOtherPart(AgentReason reason) {
    return reason == AgentReason.OUT_OF_MEMORY || reason == AgentReason.CRASH_LOOPING
        ? showSettings()
        : of(reason);
  }

  private boolean isOnlyTheExportOverdue() {
    return Stream.ofNullable(agent.getStatus())
        .flatMap(status -> status.backups().stream())
        .filter(it -> it.owner() == BackupOwner.TENANT && it.state() == BackupState.OVERDUE)
        .map(BackupStatus::name)
        .toList()
        .equals(List.of(ExportSchedule.BACKUP_NAME));
  }

  /** The status lists a program that runs once among the release commands, newest first. */
  private boolean ranOutOfMemory(AgentReason reason) {
    var status = agent.getStatus();
    if (reason == AgentReason.RUN_FAILED && !agent.getSpec().runsOnce()) {
      return hasLastRunFailedWithThisRelease(reason)
          && Boolean.TRUE.equals(status.schedule().outOfMemory());
    }
    return !status.releaseCommands().isEmpty()
        && Boolean.TRUE.equals(status.releaseCommands().getFirst().outOfMemory());
  }

  /** Twice the limit. The request stays, so that no more is reserved than before. */
  private Remedy raiseMemory() {
    if (agent.getSpec().release() != null) {
      // A release that was rolled back to keeps its own memory.
      return endRollback();
    }
    var limit = Quantity.parse(agent.getSpec().resources().memoryLimitOrDefault());
    long mib = (long) Math.ceil(2 * limit.getNumericalAmount().doubleValue() / BYTES_PER_MIB);
    boolean isWhole = mib % MIB_PER_GIB == 0;
    long amount = isWhole ? mib / MIB_PER_GIB : mib;
    var unit = isWhole ? "Gi" : "Mi";
    return set(
        Remedy.RAISE_MEMORY,
        "Raise memory to %d %sB".formatted(amount, unit),
        "resources.memoryLimit",
        amount + unit);
  }

  /** Twice the limit, unless it was raised after the run: the problem stays until the next one. */
  private Remedy raiseTimeout() {
    if (agent.getSpec().release() != null) {
      return endRollback();
    }
    var schedule = agent.getSpec().schedule();
    if (schedule == null || !hasLastRunFailedWithThisRelease(AgentReason.RUN_TIMED_OUT)) {
      return showSettings();
    }
    var limit = Objects.requireNonNullElse(schedule.timeout(), Schedule.DEFAULT_TIMEOUT);
    int unit = limit.length() - 1;
    var twice =
        Math.min(2 * Long.parseLong(limit.substring(0, unit)), LARGEST_TIMEOUT_NUMBER)
            + limit.substring(unit);
    return set(Remedy.RAISE_TIMEOUT, "Raise the time limit to " + twice, "schedule.timeout", twice);
  }

  /**
   * A run that is active, or began before the newest release, says nothing about its limit.
   * RolledOut has the run's reason only while the newest release serves.
   */
  private boolean hasLastRunFailedWithThisRelease(AgentReason reason) {
    var status = agent.getStatus();
    var runs = status.schedule();
    return runs != null
        && runs.lastResult() == RunResult.FAILED
        && StatusConditions.find(status.conditions(), AgentCondition.ROLLED_OUT.word())
            .filter(rolledOut -> reason.word().equals(rolledOut.getReason()))
            .isPresent()
        && status.releases().stream()
            .filter(release -> release.id().equals(status.release()))
            .anyMatch(
                release ->
                    !Instant.parse(release.createdAt()).isAfter(Instant.parse(runs.lastRunAt())));
  }

  private Remedy raiseVolume() {
    var size = agent.getStatus().neededSize();
    return size == null
        ? askProvider()
        : set(
            Remedy.RAISE_VOLUME,
            "Raise the volume to %s GiB".formatted(size.gib()),
            size.field(),
            size.gib() + "Gi");
  }

  private Remedy set(String kind, String label, String path, String value) {
    return new Remedy(
        kind, label, "agent.set", Map.of("agent", name(), "values", Map.of(path, value)));
  }

  private Remedy endRollback() {
    return new Remedy(
        Remedy.END_ROLLBACK,
        "Return to the newest release",
        "agent.rollback",
        Map.of("agent", name(), "release", "newest"));
  }

  private Remedy showDatabases() {
    return forAgent(Remedy.SHOW_DATABASES, "Show databases", "database.list");
  }

  private Remedy showLogs() {
    return forAgent(Remedy.SHOW_LOGS, "Show logs", "log.read");
  }

  Remedy showSettings() {
    return forAgent(Remedy.SHOW_SETTINGS, "Show settings", "agent.settings");
  }

  private static Remedy askProvider() {
    return new Remedy(Remedy.ASK_PROVIDER, "Ask the provider", null, Map.of());
  }

  private Remedy forAgent(String kind, String label, String operation) {
    return new Remedy(kind, label, operation, Map.of("agent", name()));
  }

  private String name() {
    return agent.getMetadata().getName();
  }
}
