package network.mandala.scheduler.queue;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import network.mandala.scheduler.job.Cause;
import network.mandala.scheduler.job.DispatchState;
import network.mandala.scheduler.job.Postponement;
import network.mandala.scheduler.job.QueuedJob;
import network.mandala.scheduler.job.RunnerCandidate;

/** The jobs without a slot: either in the {@link FairQueue} or backing off. Not thread-safe. */
public final class PendingJobs {
  private record Delayed(QueuedJob job, DispatchState.BackingOff state) {}

  private final FairQueue queue = new FairQueue();
  private final Map<String, Delayed> backingOff = new HashMap<>();

  /** Why jobs that are in the queue again had to back off. */
  private final Map<String, Cause> setbacks = new HashMap<>();

  /** Adds or updates a job. An edit, or a balance that is now sufficient, ends its backoff. */
  public void put(QueuedJob job, long balanceSatoshis) {
    var delayed = backingOff.remove(job.uid());
    if (delayed != null && delayed.job().generation() == job.generation()) {
      long needed = delayed.state().postponement().neededSatoshis();
      if (needed == 0 || balanceSatoshis < needed) {
        backingOff.put(job.uid(), new Delayed(job, delayed.state()));
        return;
      }
    }
    if (queue.find(job.uid()).filter(old -> old.generation() == job.generation()).isEmpty()) {
      setbacks.remove(job.uid());
    }
    queue.put(job);
  }

  public void backOff(QueuedJob job, Postponement postponement, Instant now) {
    backingOff.put(
        job.uid(),
        new Delayed(
            job, new DispatchState.BackingOff(postponement, now.plus(postponement.delay()))));
  }

  /** Moves jobs whose backoff has expired into the queue. */
  public void requeue(Instant now) {
    for (var delayed : List.copyOf(backingOff.values())) {
      if (!delayed.state().until().isAfter(now)) {
        backingOff.remove(delayed.job().uid());
        setbacks.put(delayed.job().uid(), delayed.state().postponement().why());
        queue.put(delayed.job());
      }
    }
  }

  /** Removes and returns the next job for a Runner, among those that pass the filter. */
  public Optional<QueuedJob> pop(RunnerCandidate runner, Predicate<QueuedJob> filter) {
    var next = queue.next(runner.id(), runner.model(), filter.and(servedBy(runner)));
    next.ifPresent(job -> setbacks.remove(job.uid()));
    return next;
  }

  /** Whether such a job is queued and has not already failed to use a slot. */
  public boolean hasUntried(RunnerCandidate runner, Predicate<QueuedJob> filter) {
    return queue.hasNext(
        runner.model(), filter.and(servedBy(runner)).and(job -> !setbacks.containsKey(job.uid())));
  }

  private static Predicate<QueuedJob> servedBy(RunnerCandidate runner) {
    return job -> runner.serves(job.requirements());
  }

  /** Returns whether the job was pending. */
  public boolean remove(String uid) {
    setbacks.remove(uid);
    return queue.take(uid).isPresent() || backingOff.remove(uid) != null;
  }

  public DispatchState state(String uid) {
    if (backingOff.containsKey(uid)) {
      return backingOff.get(uid).state();
    }
    return queue.find(uid).isPresent()
        ? new DispatchState.Queued(queue.ahead(uid), setbacks.get(uid))
        : new DispatchState.Unknown();
  }

  /** Forgets the shares of all other Runners. */
  public void retainRunners(Set<String> runners) {
    queue.retainRunners(runners);
  }

  public int size() {
    return queue.size() + backingOff.size();
  }
}
