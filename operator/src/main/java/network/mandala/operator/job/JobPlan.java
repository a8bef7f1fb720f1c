package network.mandala.operator.job;

import java.time.Duration;
import java.time.Instant;
import network.mandala.crds.job.InferenceJobReason;
import network.mandala.crds.job.Program;
import network.mandala.operator.jobpod.ProgramState;
import network.mandala.operator.reconcile.Problem;
import network.mandala.scheduler.job.Admission;
import network.mandala.scheduler.job.Cause;
import network.mandala.scheduler.job.DispatchState;
import network.mandala.scheduler.job.Outcome;
import network.mandala.webhook.rule.QuotaDemand;

/** The next step for a job. Deciding is pure. */
sealed interface JobPlan {

  /** Finished; keep it until its TTL expires. */
  record Keep(Instant until) implements JobPlan {}

  record Remove() implements JobPlan {}

  /** Its project admits no jobs now. */
  record Block(Problem why) implements JobPlan {}

  /** Submit it to the scheduler. */
  record Enqueue(JobProject.Open project) implements JobPlan {}

  /** Create the Job for its program. */
  record Launch(JobProject.Open project) implements JobPlan {}

  /** Its program is not running yet. */
  record Prepare(Problem why) implements JobPlan {}

  /** Its program is running. */
  record Work(ProgramState.Running program) implements JobPlan {}

  /** Its program has exited; fetch the output. */
  record Fetch(ProgramState.Ended program, JobProject.Open project) implements JobPlan {}

  /** Admitted; call the Runner. */
  record Begin(Admission admission) implements JobPlan {}

  /** Running on a Runner. */
  record Watch() implements JobPlan {}

  /** Stop the call. */
  record Stop(Cause why) implements JobPlan {}

  /** Store the output and the receipt. */
  record Deliver(Admission admission, Outcome.Delivered outcome) implements JobPlan {}

  /** Output and receipt are stored; charge and update the status. */
  record Settle(JobReceiptContent result) implements JobPlan {}

  /** End it without new output. */
  record Conclude(Problem why) implements JobPlan {}

  static JobPlan decide(Observed observed, Instant now) {
    if (Observed.isFinished(observed.status())) {
      // The end of a block reconciles only unfinished jobs.
      var until = observed.keptUntil().orElse(now.plus(Duration.ofHours(1)));
      return now.isBefore(until) ? new Keep(until) : new Remove();
    }
    if (observed.result() != null) {
      return new Settle(observed.result());
    }
    var stop = observed.stop(now);
    return switch (observed.dispatch()) {
      case DispatchState.Done(var admission, Outcome.Delivered delivered) ->
          new Deliver(admission, delivered);
      case DispatchState.Done(var _, Outcome.Failed failed) -> conclude(failed.why());
      case DispatchState.Running _ -> stop.<JobPlan>map(Stop::new).orElseGet(Watch::new);
      case DispatchState.Admitted admitted ->
          stop.map(JobPlan::conclude).orElseGet(() -> new Begin(admitted.admission()));
      case DispatchState.Unknown _,
          DispatchState.Queued _,
          DispatchState.BackingOff _,
          DispatchState.Reserving _ ->
          stop.map(JobPlan::conclude).orElseGet(() -> queue(observed));
    };
  }

  private static JobPlan conclude(Cause why) {
    return new Conclude(SchedulerMapping.problem(why));
  }

  private static JobPlan queue(Observed observed) {
    return switch (observed.project()) {
      case JobProject.Closed closed -> new Block(closed.why());
      case JobProject.Open open when observed.spec().program() != null ->
          program(observed.spec().program(), observed.program(), open);
      case JobProject.Open open -> new Enqueue(open);
    };
  }

  private static JobPlan program(Program spec, ProgramState state, JobProject.Open project) {
    return switch (state) {
      case null -> new Launch(project);
      case ProgramState.Starting it when it.reason() == InferenceJobReason.QUOTA_EXCEEDED ->
          new Prepare(
              new Problem(
                  it.reason(), QuotaDemand.of(spec).explain(project.quota(), it.message())));
      case ProgramState.Starting it -> new Prepare(new Problem(it.reason(), it.message()));
      case ProgramState.Running it -> new Work(it);
      case ProgramState.Ended it -> new Fetch(it, project);
      case ProgramState.Failed it -> new Conclude(new Problem(it.reason(), it.message()));
    };
  }
}
