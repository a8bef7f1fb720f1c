package network.mandala.peer.job;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mandala.http.HttpClients;
import network.mandala.inference.client.CallTracer;
import network.mandala.inference.client.RunnerClient;
import network.mandala.inference.client.Runners;
import network.mandala.network.job.Capacity;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobExecutor;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.JobRefused;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.JobState;
import network.mandala.network.job.OutputPage;
import network.mandala.network.job.Quote;
import network.mandala.network.job.Terms;
import network.mandala.peer.job.LocalJob.Ending;
import network.mandala.peer.load.LoadDecision;
import network.mandala.peer.load.LoadReading;
import network.mandala.scheduler.AdmissionControl;
import network.mandala.scheduler.JobScheduler;
import network.mandala.scheduler.job.Admission;
import network.mandala.scheduler.job.Cause;
import network.mandala.scheduler.job.DispatchState;
import network.mandala.scheduler.job.NotAdmitted;
import network.mandala.scheduler.job.Progress;
import network.mandala.scheduler.job.QueuedJob;
import network.mandala.scheduler.job.RunnerCandidate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs jobs from the network on one llama-server. Thread-safe: its lock is taken before the
 * scheduler's, and neither is held across I/O.
 */
public final class LocalExecutor implements JobExecutor, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(LocalExecutor.class);
  private static final Ending SHUT_DOWN =
      new Ending(JobState.FAILED, "The peer has shut down. Offer the job to another one.");
  private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

  private final JobPolicy policy;
  private final Supplier<Optional<ServedModel>> model;
  private final Supplier<LoadReading> load;
  private final Consumer<String> errors;
  private final Clock clock;
  private final JobStore store = new JobStore();
  private final JobStatistics statistics = new JobStatistics();
  private final JobScheduler scheduler;
  private boolean draining;

  /**
   * @param errors told of failures that are the peer's own, and not a payer's
   */
  public LocalExecutor(
      JobPolicy policy,
      Supplier<Optional<ServedModel>> model,
      Supplier<LoadReading> load,
      Consumer<String> errors,
      Clock clock) {
    this.policy = policy;
    this.model = model;
    this.load = load;
    this.errors = errors;
    this.clock = clock;
    this.scheduler =
        new JobScheduler(
            () -> model.get().stream().map(served -> Scheduling.runner(served, policy)).toList(),
            new Runners(CallTracer.NONE, HttpClients.local(RunnerClient.SHORT)),
            new Admissions(),
            this::changed,
            JobScheduler.Preemption.NEVER,
            clock);
  }

  @Override
  public synchronized Capacity capacity() {
    var served = model.get().filter(loaded -> loaded.address() != null);
    var reading = load.get();
    boolean accepting =
        served.isPresent()
            && !draining
            && store.unfinishedCount() < policy.maxQueueSize()
            && !(policy.loadRules().decide(reading, 0) instanceof LoadDecision.Reject);
    return new Capacity(
        served.stream().map(ServedModel::name).toList(),
        policy.maxQueueSize(),
        store.unfinishedCount(),
        accepting,
        served.map(ServedModel::contextLength).orElse(0),
        served.map(ServedModel::gpus).orElse(List.of()),
        new Capacity.Load(reading.usedBytes(), reading.totalBytes(), reading.cpuPercent()));
  }

  @Override
  public synchronized Quote quote(JobRequest request) throws JobRefused {
    decide(request);
    return new Quote(policy.maxSatoshis(request), Terms.POSTPAID);
  }

  @Override
  public synchronized Job submit(JobRequest request, String input) throws JobRefused {
    var known = find(request.key());
    if (known.isPresent()) {
      return known.get();
    }
    if (input.isEmpty()) {
      throw new JobRefused(JobRefused.Reason.INVALID_JOB, "Input data cannot be empty");
    }
    var decision = decide(request);
    var job =
        new LocalJob(
            request,
            input,
            new JobOutput(request, policy.rates()),
            clock.instant(),
            decision instanceof LoadDecision.Throttle(var delay) ? delay : Duration.ZERO,
            decision instanceof LoadDecision.Defer(var priority) ? priority : 0);
    store.add(job);
    statistics.decided(decision);
    advance(job);
    return job.snapshot();
  }

  private LoadDecision decide(JobRequest request) throws JobRefused {
    try {
      return policy.decide(
          request,
          new JobPolicy.Observed(
              model.get().orElse(null),
              draining,
              store.unfinishedCount(),
              store.unfinishedCount(request.key().payer()),
              load.get()));
    } catch (JobRefused e) {
      if (e.reason() == JobRefused.Reason.QUEUE_FULL
          || e.reason() == JobRefused.Reason.OVERLOADED) {
        statistics.add(JobStatistics.Counter.JOBS_REJECTED, 1);
      }
      throw e;
    }
  }

  @Override
  public synchronized Optional<Job> find(JobKey key) {
    return store.find(key.digest()).map(LocalJob::snapshot);
  }

  @Override
  public synchronized List<Job> jobs() {
    return store.all().stream().map(LocalJob::snapshot).toList();
  }

  @Override
  public synchronized OutputPage output(JobKey key, long offset, int maxLength) {
    return OutputPage.of(
        store.find(key.digest()).map(job -> job.output.text()).orElse(""), offset, maxLength);
  }

  @Override
  public synchronized boolean cancel(JobKey key) {
    var job = store.find(key.digest()).filter(known -> !known.state().isFinished());
    job.ifPresent(unfinished -> stop(unfinished, new Ending(JobState.CANCELLED, null)));
    return job.isPresent();
  }

  @Override
  public synchronized void markPublished(JobKey key) {
    store.find(key.digest()).ifPresent(job -> job.published = true);
  }

  public JobStatistics statistics() {
    return statistics;
  }

  public synchronized QueueStatus queueStatus() {
    return QueueStatus.of(store.unfinished(), clock.instant());
  }

  /**
   * Ends throttling delays, enforces time limits and frees memory. Call it several times a second.
   */
  public synchronized void tick() {
    var now = clock.instant();
    store.cleanUp(load.get(), now, statistics);
    for (var job : store.unfinished()) {
      var timeout = job.findTimeout(policy, now);
      if (timeout.isPresent()) {
        stop(job, timeout.get());
      } else if (job.heldUntil != null) {
        advance(job);
      }
    }
  }

  /** Takes no more jobs, and fails those that wait, so that their payers can go elsewhere. */
  public synchronized void drain() {
    draining = true;
    store.unfinished().stream()
        .filter(job -> job.state() == JobState.PENDING)
        .toList()
        .forEach(job -> stop(job, SHUT_DOWN));
  }

  /** Ends the jobs that still run. */
  public synchronized void stopAll() {
    store.unfinished().forEach(job -> stop(job, SHUT_DOWN));
  }

  private void stop(LocalJob job, Ending why) {
    if (job.stop == null) {
      job.stop = why;
    }
    advance(job);
  }

  private synchronized void changed(QueuedJob queued) {
    store.find(queued.uid()).filter(job -> !job.state().isFinished()).ifPresent(this::advance);
  }

  /** Takes the next step that the job's state in the scheduler allows. */
  private void advance(LocalJob job) {
    var state = scheduler.state(job.uid);
    if (state instanceof DispatchState.Done done) {
      var reason = Scheduling.reason(done.outcome());
      if (reason == Cause.Reason.RUNNER_FAILED) {
        errors.accept("llama-server failed three times on one job");
      }
      finish(job, Scheduling.ending(reason, job.stop));
    } else if (job.stop != null && state instanceof DispatchState.Running) {
      scheduler.stop(job.uid, Cause.Reason.CANCELLED.because("Stopped."));
    } else if (job.stop != null) {
      finish(job, job.stop);
    } else if (state instanceof DispatchState.Admitted) {
      statistics.add(
          JobStatistics.Counter.STARVATION_PREVENTIONS, job.isStarving(clock.instant()) ? 1 : 0);
      job.beginCall(clock.instant());
      scheduler.start(job.uid, job.output);
      log.info("Job {} has started", job.request.key().jobId());
    } else if (job.heldUntil != null && !clock.instant().isBefore(job.heldUntil)) {
      job.heldUntil = null;
      scheduler.submit(Scheduling.queued(job, policy.order()), 0);
    }
  }

  private void finish(LocalJob job, Ending how) {
    scheduler.forget(job.uid);
    job.finish(how, clock.instant());
    store.markFinished(job);
    statistics.finished(job.snapshot());
    if (how.error() != null) {
      log.info("Job {}: {}", job.request.key().jobId(), how.error());
    }
  }

  private synchronized Admission admit(String uid, RunnerCandidate runner) throws NotAdmitted {
    var job = store.find(uid).filter(known -> !known.state().isFinished()).orElse(null);
    if (job == null || job.pausesBeforeCall) {
      if (job != null) {
        job.pausesBeforeCall = false;
      }
      throw new NotAdmitted(Cause.Reason.REQUEUED.because("Waiting for the model."), RETRY_PAUSE);
    }
    return new Admission(
        runner, 0, 0, job.nextCall(), model.get().orElseThrow().apiKey(), Progress.NONE);
  }

  /** Work is postpaid, so no funds are reserved. */
  private final class Admissions implements AdmissionControl {
    @Override
    public Admission reserve(QueuedJob job, RunnerCandidate runner) throws NotAdmitted {
      return admit(job.uid(), runner);
    }

    @Override
    public void release(String uid) {}
  }

  @Override
  public void close() {
    scheduler.close();
  }
}
