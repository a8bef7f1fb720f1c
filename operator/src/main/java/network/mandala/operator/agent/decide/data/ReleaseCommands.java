package network.mandala.operator.agent.decide.data;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.agent.application.ApplicationVersion;
import network.mandala.agent.application.ImportRecord;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.ReleaseCommandRun;
import network.mandala.crds.agent.ReleaseCommandState;
import network.mandala.operator.agent.decide.diagnosis.Redaction;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.observed.ObservedAgent;
import network.mandala.operator.agent.decide.observed.ObservedJobs;
import network.mandala.operator.agent.decide.release.AgentRevision;
import network.mandala.operator.agent.decide.release.ReleaseContent;
import network.mandala.operator.agent.decide.release.Releases;
import network.mandala.operator.agent.decide.release.Target;
import network.mandala.operator.agent.decide.workload.ReleaseJob;
import network.mandala.operator.reconcile.Hashes;
import network.mandala.operator.reconcile.Jobs;
import network.mandala.operator.reconcile.LastLines;
import network.mandala.operator.reconcile.PodProblem;
import network.mandala.operator.reconcile.Problem;

/**
 * Reads {@code status.releaseCommands}, newest first. It outlives the Jobs, so that a command runs
 * once for a release and its data. Pure.
 *
 * <p>A one-time service is its own release command, so it has the same record.
 */
public final class ReleaseCommands {

  private static final int LONGEST_MESSAGE = 4000;
  private static final String STOPPED =
      " was stopped, or ran for more than 30 minutes. Hint: Run longer work with 'mandala agent run'. ";

  private ReleaseCommands() {}

  /** That of a Job that an earlier release of the operator has left, or else one for this data. */
  public static String jobName(Observed observed, Target target) {
    var restartedAt =
        target.content().runsOnce() ? attempt(observed) : observed.spec().restartedAt();
    var earlier = ReleaseJob.name(observed.name(), target, restartedAt, List.of());
    return job(observed, earlier).isPresent()
            && observed.status().releaseCommands().stream()
                .noneMatch(run -> earlier.equals(run.job()))
        ? earlier
        : ReleaseJob.name(observed.name(), target, restartedAt, data(observed, target.content()));
  }

  /** The recorded runs, as far as their Jobs have come. */
  public static List<ReleaseCommandRun> known(Observed observed) {
    var recorded = observed.status().releaseCommands();
    return recorded.isEmpty()
        ? ofEarlierOperator(observed)
        : recorded.stream().map(run -> advance(observed, run)).toList();
  }

  /** The same, with the run that imported data has had before its first release here. */
  public static List<ReleaseCommandRun> known(Observed observed, Target target) {
    return isImported(observed) && hasCommand(target.content())
        ? List.of(
            new ReleaseCommandRun(
                target.id(),
                null,
                data(observed, target.content()),
                attempt(observed),
                ReleaseCommandState.SUCCEEDED,
                null))
        : known(observed);
  }

  /**
   * Whether its first release is still to come, with the source that its data was exported with.
   */
  public static boolean isImported(Observed observed) {
    return observed.status().releases().isEmpty()
        && observed.status().releaseCommands().isEmpty()
        && ImportRecord.of(observed.agent())
            .filter(it -> it.isAbout(observed.spec().source()))
            .isPresent();
  }

  /** Whether one has begun, or may at any moment. */
  public static boolean isRunning(ObservedJobs observed) {
    return DataJobs.endingPods(observed).anyMatch(DataJobs::isReleaseCommand)
        || observed.status().releaseCommands().stream()
            .anyMatch(run -> advance(observed, run).state() == ReleaseCommandState.RUNNING)
        || jobs(observed).anyMatch(job -> DataJobs.hasBegun(observed, job));
  }

  /** The IDs of the volumes that a release uses. */
  public static List<String> data(Observed observed, ReleaseContent content) {
    return Stream.concat(ownData(observed, content), new SharedClaims(observed, content).dataId())
        .toList();
  }

  private static Stream<String> ownData(Observed observed, ReleaseContent content) {
    return Stream.concat(
            content.hasVolume() ? Stream.of(observed.names().volume()) : Stream.empty(),
            content.databases().stream().map(use -> use.name(observed.name())))
        .map(
            name ->
                observed
                    .volumes()
                    .find(name)
                    .filter(claim -> !claim.claim().isMarkedForDeletion())
                    .map(AgentClaim::dataId)
                    .orElse(AgentClaim.NO_VOLUME));
  }

  public static boolean hasCommand(ReleaseContent content) {
    return content.runsOnce()
        || (content.releaseCommand() != null && !content.releaseCommand().equals("true"));
  }

  /**
   * Another value repeats a failed run. For a program that runs once it has the application's
   * version too, because the mend is often in another service.
   */
  public static String attempt(ObservedAgent observed) {
    return restart(observed)
        + ApplicationVersion.of(observed.agent())
            .filter(_ -> observed.spec().runsOnce())
            .map(version -> Hashes.hex(version.id(), 8))
            .orElse("");
  }

  /** Whether no restart has been asked for since this run. */
  public static boolean followsLastRestart(ObservedAgent observed, ReleaseCommandRun run) {
    return run.attempt() != null && run.attempt().startsWith(restart(observed));
  }

  private static String restart(ObservedAgent observed) {
    return Hashes.hex(String.valueOf(observed.spec().restartedAt()), 8);
  }

  /** Whether it reports a failed run. */
  public static boolean isFailure(Problem problem) {
    return problem.reason() == AgentReason.RELEASE_COMMAND_FAILED
        || problem.reason() == AgentReason.RUN_FAILED;
  }

  /** What a sentence about a run begins with. */
  public static String subject(ObservedAgent observed) {
    return observed.spec().runsOnce() ? "The program" : "The release command";
  }

  public static Optional<Job> job(ObservedJobs observed, String name) {
    return jobs(observed)
        .filter(job -> job.getMetadata().getName().equals(name) && !job.isMarkedForDeletion())
        .findFirst();
  }

  /** Earlier releases of the operator recorded no runs, and listed a release after its command. */
  private static List<ReleaseCommandRun> ofEarlierOperator(Observed observed) {
    var data =
        observed.volumes().all().stream()
            .filter(claim -> !claim.holdsBackups() && !claim.isRemoved())
            .map(AgentClaim::dataId)
            .limit(10)
            .toList();
    return observed.revisions().stream()
        .map(AgentRevision::read)
        .filter(
            target ->
                hasCommand(target.content())
                    && Releases.find(observed.status().releases(), target.id()).isPresent())
        .limit(1)
        .map(
            target ->
                new ReleaseCommandRun(
                    target.id(), null, data, null, ReleaseCommandState.SUCCEEDED, null))
        .toList();
  }

  /** A restart during a run does not ask for another, because nobody has seen this one fail. */
  public static ReleaseCommandRun advance(ObservedJobs observed, ReleaseCommandRun run) {
    if (run.state() != ReleaseCommandState.RUNNING) {
      return run;
    }
    var job = job(observed, run.job());
    var failure =
        job.map(found -> failure(observed, found))
            .orElse(
                Optional.of(
                    subject(observed)
                        + " was stopped before it ended, so its work may be half done. "))
            .map(
                text ->
                    Redaction.of(observed)
                        .apply(new Problem(AgentReason.RELEASE_COMMAND_FAILED, text))
                        .message())
            .map(text -> text.substring(0, Math.min(text.length(), LONGEST_MESSAGE)));
    var state =
        failure.isPresent()
            ? ReleaseCommandState.FAILED
            : Jobs.hasCondition(job.orElseThrow(), "Complete")
                ? ReleaseCommandState.SUCCEEDED
                : ReleaseCommandState.RUNNING;
    return new ReleaseCommandRun(
        run.release(),
        run.job(),
        run.data(),
        state == ReleaseCommandState.RUNNING ? attempt(observed) : run.attempt(),
        state,
        failure.orElse(null),
        job.filter(_ -> failure.isPresent())
            .filter(found -> DataJobs.pods(observed, found).anyMatch(PodProblem::ranOutOfMemory))
            .map(_ -> true)
            .orElse(null));
  }

  private static Optional<String> failure(ObservedJobs observed, Job job) {
    // The deadline kills the pod, whose exit code then explains nothing.
    boolean isLate =
        Stream.of("FailureTarget", "Failed")
            .flatMap(type -> Jobs.condition(job, type).stream())
            .anyMatch(condition -> "DeadlineExceeded".equals(condition.getReason()));
    if (isLate) {
      return Optional.of(subject(observed) + STOPPED);
    }
    var unstarted =
        DataJobs.pods(observed, job)
            .filter(Jobs::hasFailed)
            .flatMap(pod -> PodProblem.findNetworkError(pod).stream())
            .findFirst();
    if (unstarted.isPresent()) {
      return Optional.of(
          "%s did not run, through a fault of the provider: %s\n"
              .formatted(subject(observed), unstarted.get().message()));
    }
    return DataJobs.pods(observed, job)
        .flatMap(Jobs::containers)
        .flatMap(container -> Jobs.terminated(container).stream())
        .filter(end -> end.getExitCode() != 0)
        .findFirst()
        .map(
            end ->
                "%s ended with exit code %d (%s).%s\n"
                    .formatted(
                        subject(observed),
                        end.getExitCode(),
                        end.getReason(),
                        LastLines.of(end.getMessage())))
        .or(() -> Jobs.condition(job, "Failed").map(_ -> subject(observed) + STOPPED));
  }

  public static Stream<Job> jobs(ObservedJobs observed) {
    return observed.jobs().stream().filter(DataJobs::isReleaseCommand);
  }
}
