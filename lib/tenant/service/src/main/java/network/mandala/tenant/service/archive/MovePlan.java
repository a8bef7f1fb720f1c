package network.mandala.tenant.service.archive;

import java.util.List;
import java.util.Optional;
import network.mandala.agent.application.Applications;
import network.mandala.agent.application.ImportRecord;
import network.mandala.agent.application.MoveStop;
import network.mandala.crds.agent.Agent;
import network.mandala.http.Json;
import network.mandala.tenant.api.archive.ArchivedApplication;
import network.mandala.tenant.api.archive.MoveRecord;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.service.portable.Renaming;

/**
 * Orders the steps of a move, from wherever an earlier command has ended. Until {@link Step#COMMIT}
 * the destination cannot start, and after it the origin runs only when the copy is gone. Pure.
 */
final class MovePlan {
  /** What the origin's record says, and after the commit also the destination. */
  enum Stage {
    NONE,
    COPYING,
    STOPPED,
    /** The copy is whole, and none of its agents has started. */
    COMMITTED,
    STARTED,
    /** The copy was deleted after the commit. */
    DELETED
  }

  enum Step {
    /** It writes nothing. */
    CHECK,
    /** Records the move, and lets the origin run. An earlier command can then not go on. */
    RUN_AT_ORIGIN,
    /** Creates the copy stopped, and waits for its build and its databases. */
    CREATE,
    /** It also tries the tools of the databases, and ends with a check of the specs. */
    COPY_FILES,
    STOP,
    /** Copies the files that have changed, and the databases. */
    COPY_REST,
    COMMIT,
    START,
    DELETE_COPY,
    /** Removes the record. */
    FORGET
  }

  private MovePlan() {}

  static List<Step> toFinish(Stage stage, String agent) {
    return switch (stage) {
      case NONE -> copyAfter(Step.CHECK, Step.RUN_AT_ORIGIN);
      // All files are copied again, so the program must not wait for that.
      case COPYING, STOPPED -> copyAfter(Step.RUN_AT_ORIGIN, Step.CHECK);
      case COMMITTED, STARTED -> List.of(Step.START);
      case DELETED ->
          throw conflict(
              "agent %s has moved, and was deleted there: add --undo to run it here again, with the data that it had at the move",
              agent);
    };
  }

  private static List<Step> copyAfter(Step first, Step second) {
    return List.of(
        first,
        second,
        Step.CREATE,
        Step.COPY_FILES,
        Step.STOP,
        Step.COPY_REST,
        Step.COMMIT,
        Step.START);
  }

  static List<Step> toUndo(Stage stage, String agent) {
    return switch (stage) {
      case NONE -> List.of();
      // The first step needs no destination.
      case COPYING, STOPPED -> List.of(Step.RUN_AT_ORIGIN, Step.DELETE_COPY, Step.FORGET);
      case COMMITTED, DELETED -> List.of(Step.DELETE_COPY, Step.RUN_AT_ORIGIN, Step.FORGET);
      case STARTED ->
          throw conflict(
              "agent %s has started at its destination, and may have newer data there. To keep that, delete it here and move it back. To give it up, delete it there and repeat this command",
              agent);
    };
  }

  /** A failure must not leave the program stopped. A commit that was written refuses this. */
  static List<Step> afterFailureOf(Step step) {
    return step == Step.STOP || step == Step.COPY_REST || step == Step.COMMIT
        ? List.of(Step.RUN_AT_ORIGIN)
        : List.of();
  }

  /** The stage of a committed move, given the agents of the destination's project. */
  static Stage afterCommit(MoveRecord record, String main, List<Agent> there) {
    var agents =
        there.stream()
            .filter(agent -> !agent.isMarkedForDeletion())
            .filter(agent -> isCopy(agent, record) || name(agent).equals(main))
            .toList();
    if (agents.stream().anyMatch(it -> !isCopy(it, record) || !ImportRecord.isLoading(it))) {
      return Stage.STARTED;
    }
    return agents.stream().map(MovePlan::name).anyMatch(main::equals)
        ? Stage.COMMITTED
        : Stage.DELETED;
  }

  static boolean isCopy(Agent agent, MoveRecord record) {
    return ImportRecord.of(agent).filter(it -> it.archive().equals(record.id())).isPresent();
  }

  /**
   * An agent that stays could write to the application's data after its copy, and one that the
   * application needs would keep it from starting.
   */
  static void requireSelfContained(
      ArchivedApplication application, List<Agent> here, List<Agent> there) {
    var own = application.agents().stream().map(it -> it.name()).toList();
    for (var other : here) {
      if (!own.contains(name(other)) && !MoveStop.isSuspendedByTenant(other)) {
        usedAmong(other, own)
            .ifPresent(
                used -> {
                  throw conflict(
                      "agent %1$s uses agent %2$s, and would stay behind: run 'mandala agent suspend %1$s' first",
                      name(other), used);
                });
      }
    }
    for (var agent : application.agents()) {
      for (var used : Renaming.agentsNamedBy(agent.spec())) {
        if (!own.contains(used) && there.stream().map(MovePlan::name).noneMatch(used::equals)) {
          throw conflict(
              "agent %s uses agent %s, which the destination lacks: suspend the first, and move %s before it",
              agent.name(),
              used,
              here.stream()
                  .filter(it -> name(it).equals(used))
                  .findFirst()
                  .flatMap(Applications::mainOf)
                  .orElse(used));
        }
      }
    }
  }

  private static Optional<String> usedAmong(Agent agent, List<String> names) {
    return Renaming.agentsNamedBy(Json.PLAIN.valueToTree(agent.getSpec())).stream()
        .filter(names::contains)
        .findFirst();
  }

  static String name(Agent agent) {
    return agent.getMetadata().getName();
  }

  static TenantError conflict(String format, Object... arguments) {
    return new TenantError(ErrorCode.CONFLICT, format.formatted(arguments));
  }
}
