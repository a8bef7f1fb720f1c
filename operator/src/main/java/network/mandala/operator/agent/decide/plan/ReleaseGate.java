package network.mandala.operator.agent.decide.plan;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mandala.agent.application.ImportRecord;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.ReleaseCommandRun;
import network.mandala.crds.agent.ReleaseCommandState;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.kubernetes.tenant.ConditionMessage;
import network.mandala.operator.agent.decide.build.BuildStep;
import network.mandala.operator.agent.decide.data.DataJobs;
import network.mandala.operator.agent.decide.data.ReleaseCommands;
import network.mandala.operator.agent.decide.data.SharedClaims;
import network.mandala.operator.agent.decide.database.AgentDatabases;
import network.mandala.operator.agent.decide.database.DatabaseWork;
import network.mandala.operator.agent.decide.diagnosis.PodDiagnosis;
import network.mandala.operator.agent.decide.diagnosis.QuotaDiagnosis;
import network.mandala.operator.agent.decide.diagnosis.Redaction;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.release.References;
import network.mandala.operator.agent.decide.release.ReleaseFiles;
import network.mandala.operator.agent.decide.release.Releases;
import network.mandala.operator.agent.decide.release.SharedFolders;
import network.mandala.operator.agent.decide.release.Target;
import network.mandala.operator.reconcile.Conditions;
import network.mandala.operator.reconcile.Jobs;
import network.mandala.operator.reconcile.Problem;

/**
 * What a new release waits for: the agents and databases that it needs, then its release command.
 */
final class ReleaseGate {
  static final Problem STARTING = underway("Starting the release command.");
  static final Problem AFTER_EARLIER =
      underway("Waiting for the command of an earlier release to end.");
  static final Problem RUNNING = underway("Running the release command.");
  private static final Problem IMPORTING =
      underway(
          "Waiting for an import or a move to load the data. If it broke off, repeat it. Hint: Use 'mandala agent import' or 'mandala agent move'.");
  private static final Problem STARTING_ONCE = underway("Starting the program, which runs once.");
  private static final Problem RUNNING_ONCE = underway("Running the program to its end.");

  private ReleaseGate() {}

  /** The same for the release that the spec asks for, whose whole push must have arrived. */
  static Optional<BuildStep.Releasing> checkDesired(Observed observed, Target target) {
    if (ImportRecord.isLoading(observed.agent())) {
      return Optional.of(waiting(target, IMPORTING));
    }
    boolean hasBegun =
        RecordedReleases.current(observed)
                .filter(current -> current.id().equals(target.id()))
                .isPresent()
            || inState(ReleaseCommands.known(observed), ReleaseCommandState.RUNNING)
                .anyMatch(run -> run.release().equals(target.id()));
    return ApplicationGate.incompleteVersion(observed)
        .filter(_ -> !hasBegun)
        .or(() -> ReleaseCommands.isImported(observed) ? obstacle(observed) : Optional.empty())
        .map(why -> waiting(target, why))
        .or(() -> check(observed, target));
  }

  /**
   * Empty if it may start. A listed release has passed, so a rollback or restart runs nothing,
   * unless a volume is new.
   */
  static Optional<BuildStep.Releasing> check(Observed observed, Target target) {
    if (target.content().runsOnce()) {
      return checkOnce(observed, target);
    }
    boolean isListed = Releases.find(observed.status().releases(), target.id()).isPresent();
    if (!ReleaseCommands.hasCommand(target.content())) {
      return isListed
          ? Optional.empty()
          : obstacle(observed)
              .or(() -> new SharedClaims(observed, target.content()).obstacle())
              .or(() -> earlierCommand(observed))
              .map(why -> waiting(target, why));
    }
    var runs = ReleaseCommands.known(observed, target);
    var data = ReleaseCommands.data(observed, target.content());
    var migrated = migrated(runs);
    var unmigrated = data.stream().filter(id -> !migrated.contains(id)).toList();
    Predicate<ReleaseCommandRun> counts =
        run ->
            isListed
                ? !Collections.disjoint(run.data(), unmigrated)
                : run.release().equals(target.id()) && run.data().equals(data);
    if (isListed
        ? unmigrated.isEmpty()
        : inState(runs, ReleaseCommandState.SUCCEEDED).anyMatch(counts)) {
      return unmigratedServer(observed, target, migrated).map(why -> waiting(target, why));
    }
    return inState(runs, ReleaseCommandState.RUNNING)
        .filter(run -> run.release().equals(target.id()))
        .findFirst()
        .map(run -> progress(observed, target, run))
        .or(
            () ->
                inState(runs, ReleaseCommandState.FAILED)
                    .filter(
                        counts.and(run -> run.attempt().equals(ReleaseCommands.attempt(observed))))
                    .findFirst()
                    .map(run -> failure(AgentReason.RELEASE_COMMAND_FAILED, run)))
        .map(why -> waiting(target, Redaction.of(observed).apply(why)))
        .or(() -> Optional.of(start(observed, target, isListed)));
  }

  /**
   * The program is its own release command, and only its last run counts: a restart repeats it, and
   * so does a push that returns to an earlier release. A rollback does not.
   */
  private static Optional<BuildStep.Releasing> checkOnce(Observed observed, Target target) {
    boolean isRolledBack = observed.spec().release() != null;
    var runs = ReleaseCommands.known(observed, target);
    var data = ReleaseCommands.data(observed, target.content());
    var last =
        runs.stream().findFirst().filter(run -> ReleaseCommands.followsLastRestart(observed, run));
    var own = last.filter(run -> run.release().equals(target.id()));
    boolean hasPassed =
        own.map(run -> run.state() == ReleaseCommandState.SUCCEEDED)
            .orElse(isRolledBack && last.isPresent());
    if (hasPassed && migrated(runs).containsAll(data)) {
      return Optional.empty();
    }
    return own.filter(run -> run.state() == ReleaseCommandState.RUNNING)
        .map(run -> progress(observed, target, run))
        .or(
            () ->
                own.filter(run -> run.state() == ReleaseCommandState.FAILED)
                    .filter(
                        run ->
                            run.data().equals(data)
                                && run.attempt().equals(ReleaseCommands.attempt(observed)))
                    .map(run -> failure(AgentReason.RUN_FAILED, run)))
        .map(why -> waiting(target, Redaction.of(observed).apply(why)))
        .or(() -> Optional.of(start(observed, target, isRolledBack)));
  }

  private static List<String> migrated(List<ReleaseCommandRun> runs) {
    return inState(runs, ReleaseCommandState.SUCCEEDED)
        .flatMap(run -> run.data().stream())
        .toList();
  }

  private static Problem failure(AgentReason reason, ReleaseCommandRun run) {
    return new Problem(
        reason,
        ConditionMessage.withAdvice(
            Objects.toString(run.message(), ""),
            "Fix it and deploy again, or restart the agent to retry. Hint: Use 'mandala agent restart'."));
  }

  private static Problem starting(Target target) {
    return target.content().runsOnce() ? STARTING_ONCE : STARTING;
  }

  private static BuildStep.Releasing start(Observed observed, Target target, boolean isListed) {
    // An earlier release of the operator started its Jobs without a record.
    boolean hasStarted =
        ReleaseCommands.job(observed, ReleaseCommands.jobName(observed, target))
            .filter(job -> !Jobs.isSuspended(job))
            .isPresent();
    return (isListed
            ? new References(observed)
                .obstacle()
                .filter(why -> why.reason() == AgentReason.DATABASE_PREPARING)
            : obstacle(observed))
        .or(() -> new SharedClaims(observed, target.content()).obstacle())
        .or(() -> earlierCommand(observed))
        .or(() -> database(observed, target))
        .filter(_ -> !hasStarted)
        .map(why -> waiting(target, why))
        .orElseGet(() -> new BuildStep.Releasing(target, true, starting(target)));
  }

  /** The chosen data is migrated, but a server may still have the volume that it replaces. */
  private static Optional<Problem> unmigratedServer(
      Observed observed, Target target, List<String> migrated) {
    var migratedClaims =
        observed.volumes().all().stream()
            .filter(claim -> migrated.contains(claim.dataId()))
            .map(AgentClaim::name)
            .toList();
    return DatabaseWork.all(observed.databases())
        .filter(work -> AgentDatabases.uses(target.content(), work.engine()))
        .filter(work -> !work.replacedClaims().allMatch(migratedClaims::contains))
        .findFirst()
        .map(
            work ->
                new Problem(
                    AgentReason.DATABASE_PREPARING,
                    "The agent waits until %s restarts with the data that was brought back."
                        .formatted(work.engine().title())));
  }

  private static Optional<Problem> obstacle(Observed observed) {
    return new References(observed)
        .obstacle()
        .or(new References(observed)::replacedSecret)
        .or(() -> ReleaseFiles.obstacle(observed))
        .or(() -> new SharedFolders(observed).obstacle())
        .or(() -> dependency(observed));
  }

  /** A newer release does not interrupt a migration. */
  private static Optional<Problem> earlierCommand(Observed observed) {
    return ReleaseCommands.isRunning(observed) ? Optional.of(AFTER_EARLIER) : Optional.empty();
  }

  private static Optional<Problem> database(Observed observed, Target target) {
    return AgentDatabases.areReadyFor(observed.databases(), target.content())
            && DatabaseWork.all(observed.databases())
                .filter(work -> AgentDatabases.uses(target.content(), work.engine()))
                .allMatch(DatabaseWork::admitsReleaseCommand)
        ? Optional.empty()
        : Optional.of(
            underway(
                ReleaseCommands.subject(observed)
                    + " waits until its database is ready and free."));
  }

  private static Stream<ReleaseCommandRun> inState(
      List<ReleaseCommandRun> runs, ReleaseCommandState state) {
    return runs.stream().filter(run -> run.state() == state);
  }

  private static BuildStep.Releasing waiting(Target target, Problem why) {
    return new BuildStep.Releasing(target, false, why);
  }

  private static Optional<Problem> dependency(Observed observed) {
    return observed.spec().dependsOn().stream()
        .filter(name -> !isRolledOut(observed, observed.siblings().agents().get(name)))
        .findFirst()
        .map(
            name ->
                underway(
                    "Waiting for agent %s to be rolled out (spec.dependsOn).%s"
                        .formatted(name, trouble(observed.siblings().agents().get(name)))));
  }

  private static String trouble(Agent agent) {
    return agent == null
        ? " It does not exist."
        : Optional.ofNullable(agent.getStatus())
            .flatMap(
                status -> StatusConditions.find(status.conditions(), AgentCondition.READY.word()))
            .filter(ready -> Conditions.FALSE.equals(ready.getStatus()))
            .map(ready -> " It reports " + ready.getReason() + ".")
            .orElse(agent.getSpec().release() == null ? "" : " It is rolled back.");
  }

  private static boolean isRolledOut(Observed observed, Agent agent) {
    return agent != null
        && agent.getStatus() != null
        && !ApplicationGate.lacksSameVersion(observed, agent)
        && agent.getMetadata().getGeneration().equals(agent.getStatus().observedGeneration())
        && StatusConditions.isTrue(
            agent.getStatus().conditions(), AgentCondition.ROLLED_OUT.word());
  }

  private static Problem progress(Observed observed, Target target, ReleaseCommandRun run) {
    var job = ReleaseCommands.job(observed, run.job()).orElseThrow();
    var pods = DataJobs.pods(observed, job).toList();
    if (pods.isEmpty()) {
      return QuotaDiagnosis.ofJob(observed, job, ReleaseCommands.subject(observed))
          .orElse(starting(target));
    }
    return pods.stream()
        .flatMap(
            pod ->
                PodDiagnosis.ofPending(pod, target.content(), observed.settings().registryHost())
                    .stream())
        .findFirst()
        .orElse(target.content().runsOnce() ? RUNNING_ONCE : RUNNING);
  }

  private static Problem underway(String message) {
    return new Problem(AgentReason.RELEASING, message);
  }
}
