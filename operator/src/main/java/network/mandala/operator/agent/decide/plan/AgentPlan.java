package network.mandala.operator.agent.decide.plan;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.Release;
import network.mandala.kubernetes.tenant.OneOff;
import network.mandala.operator.agent.decide.build.BuildStep;
import network.mandala.operator.agent.decide.build.Builds;
import network.mandala.operator.agent.decide.data.DataJobs;
import network.mandala.operator.agent.decide.data.OverfullVolumes;
import network.mandala.operator.agent.decide.data.SharedClaims;
import network.mandala.operator.agent.decide.database.AgentDatabases;
import network.mandala.operator.agent.decide.database.DatabaseTurn;
import network.mandala.operator.agent.decide.database.RestorePause;
import network.mandala.operator.agent.decide.diagnosis.QuotaDiagnosis;
import network.mandala.operator.agent.decide.diagnosis.RolloutFailure;
import network.mandala.operator.agent.decide.git.FetchHold;
import network.mandala.operator.agent.decide.observed.LiveDeployment;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.release.DesiredRelease;
import network.mandala.operator.agent.decide.release.FrontendImage;
import network.mandala.operator.agent.decide.release.ReleaseContent;
import network.mandala.operator.agent.decide.release.Releases;
import network.mandala.operator.agent.decide.release.Rollout;
import network.mandala.operator.agent.decide.release.Target;
import network.mandala.operator.build.BuildInput;
import network.mandala.operator.build.BuildState;
import network.mandala.operator.database.DatabaseInput;
import network.mandala.operator.funding.ProjectFunds;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Problem;

/** What to do about an agent: a pure function of what is observed. */
public sealed interface AgentPlan {

  /** Write only the status; leave the children as they are. */
  record Leave(Problem why) implements AgentPlan {}

  /** There is no release to run yet. */
  record Await(BuildStep build) implements AgentPlan {}

  /**
   * @param target the release whose pods are to run; it may be older than the spec
   * @param releases the new {@code status.releases}
   * @param held why the desired release was rolled back; null if it was not
   * @param pause why the target may have no pods now; null if it may
   */
  record Run(
      ProjectGate.Open project,
      Target target,
      List<Release> releases,
      BuildStep build,
      Problem held,
      BuildStep.Releasing pause)
      implements AgentPlan {
    public Run(
        ProjectGate.Open project,
        Target target,
        List<Release> releases,
        BuildStep build,
        Problem held) {
      this(project, target, releases, build, held, null);
    }

    /** Whether a newer release is at work, and will either come or fail within its deadline. */
    public boolean awaitsSuccessor() {
      return switch (build) {
        case BuildStep.Underway _, BuildStep.Unprepared _ -> true;
        case BuildStep.Unresolved unresolved -> unresolved.why().reason() == AgentReason.PENDING;
        case BuildStep.Releasing releasing ->
            releasing.needsJob()
                || releasing.why().equals(ReleaseGate.STARTING)
                || releasing.why().equals(ReleaseGate.RUNNING);
        default -> false;
      };
    }
  }

  /**
   * No routes and no pods; the data stays.
   *
   * @param target the release that ran before; null when none ever did
   * @param isExported whether its databases run, so that they can be dumped
   */
  record Suspend(ProjectGate.Open project, Target target, Problem why, boolean isExported)
      implements AgentPlan {}

  /** The release that runs, or is suspended; null if there is none. */
  default Target target() {
    return null;
  }

  default BuildStep build() {
    return new BuildStep.None();
  }

  /** What the desired release and the running one wait for. */
  default Stream<BuildStep.Releasing> releasing() {
    return Stream.of(build(), this instanceof Run run ? run.pause() : null)
        .filter(BuildStep.Releasing.class::isInstance)
        .map(BuildStep.Releasing.class::cast);
  }

  default boolean runsNoPods() {
    return this instanceof Suspend || (this instanceof Run run && run.pause() != null);
  }

  /** An agent with a shared domain needs its certificates before it runs, if its project pays. */
  default boolean ordersCertificates(Observed observed) {
    boolean isShared = observed.domains().stream().anyMatch(it -> it.status().sharesChallenges());
    return switch (this) {
      case Leave _ -> false;
      case Run _ -> true;
      case Await _ -> isShared;
      case Suspend suspend -> isShared && !suspend.project().funds().isSuspended();
    };
  }

  /** The spec's databases, and removed ones that a rollback or a running task may still need. */
  default List<DatabaseInput> databases(Observed observed) {
    return switch (this) {
      case Leave leave -> List.of();
      case Await await -> AgentDatabases.inputs(observed.databases(), false, null);
      case Suspend suspend ->
          suspend.project().funds().stage() == ProjectFunds.Stage.RECLAIMED
              ? List.of()
              : AgentDatabases.inputs(observed.databases(), !suspend.isExported(), null);
      case Run run ->
          AgentDatabases.inputs(
              observed.databases(),
              false,
              isComplete(observed, run) ? run.target().content() : null);
    };
  }

  /** The Deployment of a sleeping agent is never rolled out, but an active release has been. */
  private static boolean isComplete(Observed observed, Run run) {
    return switch (Rollout.ofPods(observed, run.target())) {
      case COMPLETE -> true;
      case NOT_APPLIED -> false;
      case UNDERWAY, TIMED_OUT ->
          LiveDeployment.orZero(observed.deployment().getSpec().getReplicas()) == 0
              && Releases.active(run.releases())
                  .filter(release -> release.id().equals(run.target().id()))
                  .isPresent();
    };
  }

  /** The image whose digest must be looked up. */
  default Optional<String> unresolvedImage(Observed observed) {
    if (build() instanceof BuildStep.Done done) {
      return FrontendImage.unresolved(observed, done.target())
          .map(why -> observed.spec().frontend().image());
    }
    return build() instanceof BuildStep.Unresolved unresolved
        ? Optional.of(unresolved.image())
        : Optional.empty();
  }

  /** What goes on running while a Git agent waits for its plan; empty if it does not wait. */
  static Optional<Run> held(Observed observed) {
    return FetchHold.applies(observed.git())
            && observed.project() instanceof ProjectGate.Open project
        ? RecordedReleases.current(observed)
            .map(
                target ->
                    new Run(
                        project, target, observed.status().releases(), new BuildStep.None(), null))
        : Optional.empty();
  }

  static AgentPlan decide(Observed observed, Instant now) {
    return switch (observed.project()) {
      case ProjectGate.Closed closed -> new Leave(closed.why());
      case ProjectGate.Open project ->
          AgentStop.why(observed)
              .<AgentPlan>map(why -> suspend(observed, project, why, now))
              .or(() -> Optional.ofNullable(observed.misread()).map(Leave::new))
              .or(() -> FetchHold.why(observed.git(), now).map(Leave::new))
              .orElseGet(() -> withPause(observed, decide(observed, project, now)));
    };
  }

  private static AgentPlan suspend(
      Observed observed, ProjectGate.Open project, Problem why, Instant now) {
    boolean isFinishing =
        !project.funds().isBlocked()
            && observed.jobs().stream()
                .anyMatch(job -> DataJobs.includes(job) && DataJobs.hasBegun(observed, job));
    return new Suspend(
        project,
        RecordedReleases.current(observed).orElse(null),
        isFinishing
            ? new Problem(
                why.reason(),
                why.message() + " A release command, backup or restore that has begun ends first.")
            : why,
        why.reason() == AgentReason.SUSPENDED
            && !project.funds().isSuspended()
            && OverfullVolumes.problem(observed, project).isEmpty()
            && OneOff.copiesData(observed.agent(), now));
  }

  /**
   * Pods stop while their MySQL is restored or a shared volume is gone, and wait while their data
   * is new and not migrated.
   */
  private static AgentPlan withPause(Observed observed, AgentPlan plan) {
    if (!(plan instanceof Run run)) {
      return plan;
    }
    var target = run.target();
    var pause =
        run.databases(observed).stream()
            .filter(
                database -> new DatabaseTurn(observed.databases(), database, false).stopsAgent())
            .findAny()
            .map(
                database ->
                    new BuildStep.Releasing(
                        target,
                        false,
                        new Problem(
                            AgentReason.DATABASE_PREPARING,
                            "The agent is stopped while %s is restored."
                                .formatted(database.engine().title()))))
            .or(
                () ->
                    RestorePause.of(observed.databases(), target)
                        .or(() -> new SharedClaims(observed, target.content()).obstacle())
                        .or(() -> ApplicationGate.pauseAfterRollback(observed, target, run.build()))
                        .map(why -> new BuildStep.Releasing(target, false, why)))
            .or(
                () ->
                    Releases.find(observed.status().releases(), target.id())
                        // A program that runs once has no pods to hold back.
                        .filter(
                            _ ->
                                !target.content().runsOnce()
                                    || target.id().equals(observed.spec().release()))
                        .flatMap(_ -> ReleaseGate.check(observed, target)))
            // One command at a time, and that of the desired release first.
            .map(
                step ->
                    run.releasing()
                            .anyMatch(
                                desired ->
                                    desired.needsJob()
                                        || desired.why().equals(ReleaseGate.AFTER_EARLIER))
                        ? new BuildStep.Releasing(target, false, step.why())
                        : step);
    return new Run(
        run.project(), target, run.releases(), run.build(), run.held(), pause.orElse(null));
  }

  private static AgentPlan decide(Observed observed, ProjectGate.Open project, Instant now) {
    if (observed.spec().release() != null) {
      return runPinned(observed, project, now);
    }
    var refused = Schedules.refusal(observed.spec().schedule(), now);
    if (refused.isPresent()) {
      return runCurrent(observed, project, new BuildStep.Refused(refused.get()), now);
    }
    return switch (DesiredRelease.of(observed)) {
      case DesiredRelease.Impossible impossible ->
          runCurrent(observed, project, new BuildStep.Refused(impossible.why()), now);
      case DesiredRelease.Unresolved unresolved ->
          runCurrent(
              observed,
              project,
              new BuildStep.Unresolved(unresolved.image(), unresolved.why()),
              now);
      case DesiredRelease.Runnable runnable ->
          RecordedReleases.isNew(observed, runnable.target())
              ? AgentFunds.gate(observed, project)
                  .map(why -> runCurrent(observed, project, new BuildStep.Refused(why), now))
                  .orElseGet(() -> runDesired(observed, project, runnable.target(), now))
              : runDesired(observed, project, runnable.target(), now);
      case DesiredRelease.Unbuilt unbuilt ->
          Builds.hasStarted(observed.builds(), unbuilt.input())
              ? runBuild(observed, project, unbuilt.input(), now)
              : AgentFunds.gate(observed, project)
                  .or(() -> DiskGate.ofBuild(observed))
                  .<BuildStep>map(BuildStep.Refused::new)
                  .or(
                      () ->
                          FrontendImage.unresolved(observed)
                              .map(why -> unresolvedFrontend(observed, why)))
                  .map(step -> runCurrent(observed, project, step, now))
                  .orElseGet(() -> runBuild(observed, project, unbuilt.input(), now));
    };
  }

  private static BuildStep unresolvedFrontend(Observed observed, Problem why) {
    return new BuildStep.Unresolved(observed.spec().frontend().image(), why);
  }

  /** A started build has passed the balance check, so its release is not checked again. */
  private static AgentPlan runBuild(
      Observed observed, ProjectGate.Open project, BuildInput input, Instant now) {
    Function<BuildState.Succeeded, Target> release =
        built ->
            DesiredRelease.target(
                observed, built.image(), built.siteImage(), input.source(), input.key());
    return switch (Builds.step(observed.builds(), input, release, now)) {
      case BuildStep.Done done -> runDesired(observed, project, done.target(), now);
      // The first release's volume is created only after its build.
      case BuildStep.Underway underway when RecordedReleases.current(observed).isEmpty() ->
          new Await(
              QuotaDiagnosis.ofVolume(observed)
                  .<BuildStep>map(BuildStep.Refused::new)
                  .orElse(underway));
      case BuildStep other -> runCurrent(observed, project, other, now);
    };
  }

  /** Runs the desired release, or the last good one if the desired release has failed. */
  private static AgentPlan runDesired(
      Observed observed, ProjectGate.Open project, Target desired, Instant now) {
    var build = desired.source().isEmpty() ? new BuildStep.None() : new BuildStep.Done(desired);
    var frontend = FrontendImage.unresolved(observed, desired);
    if (frontend.isPresent()) {
      // Keep the finished build while the frontend's image is resolved.
      return runCurrent(
          observed,
          project,
          desired.source().isEmpty() ? unresolvedFrontend(observed, frontend.get()) : build,
          now);
    }
    var shortage = DiskGate.ofVolumes(observed);
    if (shortage.isPresent()) {
      return runCurrent(
          observed, project, new BuildStep.Releasing(desired, false, shortage.get()), now);
    }
    var releases =
        ofDeployment(observed, desired, ReleaseProgress.advance(observed, desired, true, now));
    if (waitsForDatabases(observed, desired)) {
      return runCurrent(observed, project, build, now);
    }
    return ReleaseGate.checkDesired(observed, desired)
        .map(step -> runCurrent(observed, project, step, now))
        .orElseGet(() -> runOrFallBack(observed, project, desired, releases, build, now));
  }

  private static AgentPlan runOrFallBack(
      Observed observed,
      ProjectGate.Open project,
      Target desired,
      List<Release> releases,
      BuildStep build,
      Instant now) {
    var good = RecordedReleases.fallback(observed, desired, releases);
    if (good.isPresent()) {
      return new Run(
          project,
          good.get(),
          releases,
          build,
          RolloutFailure.of(observed, desired, good.get(), now));
    }
    return new Run(project, desired, releases, build, null);
  }

  private static List<String> missingData(Observed observed, ReleaseContent content) {
    var missing = new ArrayList<>(AgentDatabases.missing(observed.databases(), content));
    if (content.hasVolume()
        && observed.spec().storage() == null
        && observed
            .volumes()
            .find(observed.names().volume())
            .filter(claim -> !claim.isRemoved())
            .isEmpty()) {
      missing.add("the volume at " + content.mountPath());
    }
    return missing;
  }

  /** Records the deployment ID and the commit, even if the same content was deployed before. */
  private static List<Release> ofDeployment(
      Observed observed, Target desired, List<Release> releases) {
    return Releases.withOrigin(
        releases, desired.id(), observed.deploymentId(), observed.spec().source().commit());
  }

  /** A release that starts before its database would crash and be marked as failed. */
  private static boolean waitsForDatabases(Observed observed, Target desired) {
    boolean applied = Rollout.ofPods(observed, desired) != Rollout.NOT_APPLIED;
    return !applied && !AgentDatabases.areReadyFor(observed.databases(), desired.content());
  }

  private static AgentPlan runPinned(Observed observed, ProjectGate.Open project, Instant now) {
    var id = observed.spec().release();
    var pinned =
        RecordedReleases.find(observed, id)
            .filter(target -> !RecordedReleases.isAtItsCommand(observed, target));
    var missing = pinned.map(target -> missingData(observed, target.content()));
    if (missing.isPresent() && !missing.get().isEmpty()) {
      return runCurrent(
          observed,
          project,
          new BuildStep.Refused(
              new Problem(
                  AgentReason.INVALID_SPEC,
                  "spec.release is %s, which uses data that the agent no longer has: %s. Bring it back, or choose another release. Hint: Use 'mandala data restore'."
                      .formatted(id, String.join(", ", missing.get())))),
          now);
    }
    if (pinned.isPresent()) {
      return runOrFallBack(
          observed,
          project,
          pinned.get(),
          ReleaseProgress.advance(observed, pinned.get(), true, now),
          new BuildStep.None(),
          now);
    }
    return runCurrent(
        observed,
        project,
        new BuildStep.Refused(
            new Problem(
                AgentReason.RELEASE_NOT_FOUND,
                "spec.release is %s, which is not in status.releases. Use one of: %s."
                    .formatted(
                        id,
                        String.join(
                            ", ",
                            observed.status().releases().stream().map(Release::id).toList())))),
        now);
  }

  /**
   * Keeps the current release while the desired one cannot run, or the last good one if it fails.
   */
  private static AgentPlan runCurrent(
      Observed observed, ProjectGate.Open project, BuildStep build, Instant now) {
    return RecordedReleases.current(observed)
        .<AgentPlan>map(
            target -> {
              var releases = ReleaseProgress.advance(observed, target, false, now);
              return new Run(
                  project,
                  RecordedReleases.fallback(observed, target, releases).orElse(target),
                  releases,
                  build,
                  null);
            })
        .orElseGet(() -> new Await(build));
  }
}
