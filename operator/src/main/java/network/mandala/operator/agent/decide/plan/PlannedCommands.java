package network.mandala.operator.agent.decide.plan;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.agent.application.ImportRecord;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.ReleaseCommandRun;
import network.mandala.crds.agent.ReleaseCommandState;
import network.mandala.operator.agent.decide.build.BuildStep;
import network.mandala.operator.agent.decide.data.DataJobs;
import network.mandala.operator.agent.decide.data.ReleaseCommands;
import network.mandala.operator.agent.decide.database.DatabaseWork;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.funding.ProjectFunds;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Jobs;

/** What a plan makes of the runs of release commands, and of their Jobs. Pure. */
public final class PlannedCommands {
  private static final int KEPT = 20;
  private static final int MOST = 50;

  private PlannedCommands() {}

  /** The runs once this plan is applied. */
  public static List<ReleaseCommandRun> after(Observed observed, AgentPlan plan) {
    var runs =
        new ArrayList<>(
            plan instanceof AgentPlan.Run first
                ? ReleaseCommands.known(observed, first.target())
                : ReleaseCommands.known(observed));
    if (plan instanceof AgentPlan.Leave) {
      return runs;
    }
    runs.removeIf(run -> isCanceled(observed, plan, run));
    if (ImportRecord.isLoading(observed.agent())) {
      // They worked on the data that the import replaces.
      runs.removeIf(run -> run.state() != ReleaseCommandState.RUNNING);
    }
    plan.releasing()
        .filter(BuildStep.Releasing::needsJob)
        .forEach(
            step -> {
              var data = ReleaseCommands.data(observed, step.target().content());
              ReleaseCommands.job(observed, ReleaseCommands.jobName(observed, step.target()))
                  .filter(_ -> !data.contains(AgentClaim.NO_VOLUME))
                  .ifPresent(
                      job -> {
                        var name = job.getMetadata().getName();
                        runs.removeIf(run -> name.equals(run.job()));
                        runs.addFirst(
                            ReleaseCommands.advance(
                                observed,
                                new ReleaseCommandRun(
                                    step.target().id(),
                                    name,
                                    data,
                                    ReleaseCommands.attempt(observed),
                                    ReleaseCommandState.RUNNING,
                                    null)));
                      });
            });
    return withoutOld(observed, runs);
  }

  /** The Jobs that must not be pruned: what runs, and a failure whose log may be wanted. */
  public static List<Job> keptJobs(Observed observed, AgentPlan plan) {
    if (isInterrupted(observed)) {
      return List.of();
    }
    var runs = after(observed, plan);
    var failed =
        plan.releasing()
            .filter(step -> ReleaseCommands.isFailure(step.why()))
            .map(step -> step.target().id())
            .toList();
    var names =
        Stream.concat(
                runs.stream().filter(run -> run.state() == ReleaseCommandState.RUNNING),
                runs.stream().filter(run -> failed.contains(run.release())).limit(1))
            .map(ReleaseCommandRun::job)
            .toList();
    return ReleaseCommands.jobs(observed)
        .filter(
            job -> names.contains(job.getMetadata().getName()) || DataJobs.hasBegun(observed, job))
        .toList();
  }

  /** Call it after the status has recorded them. */
  public static List<Job> jobsToResume(Observed observed, AgentPlan plan) {
    return after(observed, plan).stream()
        .filter(run -> run.state() == ReleaseCommandState.RUNNING && !isInterrupted(observed))
        .flatMap(run -> ReleaseCommands.job(observed, run.job()).stream())
        .filter(Jobs::isSuspended)
        .toList();
  }

  /**
   * One that has run nothing is forgotten when it is unwanted or in the way, and may start anew.
   */
  private static boolean isCanceled(Observed observed, AgentPlan plan, ReleaseCommandRun run) {
    return run.state() == ReleaseCommandState.RUNNING
        && ReleaseCommands.job(observed, run.job())
            .filter(
                job ->
                    DataJobs.isStuck(observed, job)
                        || (Jobs.isSuspended(job) && isInterrupted(observed)))
            .isPresent()
        && (plan.releasing().noneMatch(step -> step.target().id().equals(run.release()))
            || DatabaseWork.all(observed.databases()).anyMatch(DatabaseWork::wantsRestart)
            || (plan.build() instanceof BuildStep.Releasing desired
                && desired.why().equals(ReleaseGate.AFTER_EARLIER)));
  }

  /** A block stops the tenant's code at once. Any other stop lets a command finish. */
  private static boolean isInterrupted(Observed observed) {
    return observed.project() instanceof ProjectGate.Open project
        && (project.funds().isBlocked() || project.funds().stage() == ProjectFunds.Stage.RECLAIMED);
  }

  /** An old run stays while it is the only proof that an existing volume was migrated. */
  private static List<ReleaseCommandRun> withoutOld(
      Observed observed, List<ReleaseCommandRun> runs) {
    var unproven =
        observed.volumes().all().stream()
            .map(AgentClaim::dataId)
            .collect(Collectors.toCollection(HashSet::new));
    var kept = new ArrayList<ReleaseCommandRun>();
    for (var run : runs) {
      boolean proves =
          run.state() == ReleaseCommandState.SUCCEEDED && unproven.removeAll(run.data());
      if (kept.size() < (proves ? MOST : KEPT)) {
        kept.add(run);
      }
    }
    return kept;
  }
}
