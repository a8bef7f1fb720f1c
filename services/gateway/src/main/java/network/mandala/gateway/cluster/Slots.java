package network.mandala.gateway.cluster;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import network.mandala.gateway.request.Refused;
import network.mandala.inference.RunnerLoad;

/**
 * The slots of one Runner's pods, with a bounded queue. The waiting project with the fewest running
 * calls goes next, round-robin on ties, so that none starves. Thread-safe.
 *
 * <p>The gateway picks the pod, because a Service would queue calls at one while another idles.
 * Each replica counts only its own calls, which saves two SQL statements per call. No threshold on
 * CPU or memory bounds the load, because a working model uses all of both.
 */
final class Slots {
  private static final long COOLDOWN_NANOS = 5_000_000_000L;

  private final LongSupplier nanoTime;
  private final Map<URI, Integer> busy = new HashMap<>();
  private final Map<URI, Long> cooldownUntil = new HashMap<>();
  private final Map<String, Integer> running = new HashMap<>();
  private final List<Waiter> waiting = new ArrayList<>();

  /** Each project's last turn; cleared when the queue is empty. */
  private final Map<String, Long> turns = new HashMap<>();

  /** The pod that served each project last, and so has its prompt cached. */
  private final Map<String, URI> lastPods = new HashMap<>();

  private long turn;
  private List<URI> pods = List.of();
  private int concurrency;
  private int maxWaiting;
  private boolean wakes;

  private record Waiter(String project, CompletableFuture<URI> slot) {}

  Slots(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Sets the ready pods, the concurrency per pod and the total queue length. */
  synchronized void set(List<URI> ready, int concurrency, int maxWaiting) {
    this.pods = List.copyOf(ready);
    this.concurrency = concurrency;
    this.maxWaiting = maxWaiting;
    cooldownUntil.keySet().retainAll(ready);
    lastPods.values().retainAll(ready);
    dispatch();
  }

  /**
   * Sets whether a call gets a pod although there is none. When that ends before a pod has come,
   * the model has failed to start, and the waiting calls are rejected.
   */
  synchronized void setWakes(boolean wakes) {
    if (this.wakes && !wakes && pods.isEmpty()) {
      rejectWaiting();
    }
    this.wakes = wakes;
  }

  /** Rejects all waiting and future calls, because the Runner was deleted. */
  synchronized void end() {
    set(List.of(), 0, 0);
    wakes = false;
    rejectWaiting();
  }

  private void rejectWaiting() {
    waiting.forEach(waiter -> waiter.slot().completeExceptionally(Refused.capacityExhausted()));
    waiting.clear();
  }

  /**
   * Takes a slot on the pod with the project's prompt cache, or else on the least busy pod.
   *
   * @param project empty if the caller has none
   * @throws Refused if none becomes free in time
   */
  URI take(String project, Duration atMost) {
    var me = new Waiter(project, new CompletableFuture<>());
    synchronized (this) {
      if (free().isEmpty() && waiting.size() >= queueLength() && !evictFor(project)) {
        throw Refused.capacityExhausted();
      }
      waiting.add(me);
      dispatch();
    }
    try {
      return me.slot().get(atMost.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      return lastChance(me);
    } catch (ExecutionException e) {
      throw Refused.capacityExhausted();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      synchronized (this) {
        if (!waiting.remove(me) && !me.slot().isCompletedExceptionally()) {
          release(me.slot().join(), project);
        }
      }
      throw Refused.capacityExhausted();
    }
  }

  /** Calls that the first pod will take at once do not count as queued. */
  private int queueLength() {
    return maxWaiting + (wakes && pods.isEmpty() ? concurrency : 0);
  }

  /** A slot may have been granted since the wait timed out. */
  private synchronized URI lastChance(Waiter me) {
    if (waiting.remove(me) || me.slot().isCompletedExceptionally()) {
      throw Refused.capacityExhausted();
    }
    return me.slot().join();
  }

  synchronized Optional<URI> leastBusy() {
    return pods.stream().min(Comparator.comparingInt(pod -> busy.getOrDefault(pod, 0)));
  }

  synchronized void release(URI pod, String project) {
    if (!project.isEmpty() && pods.contains(pod)) {
      lastPods.put(project, pod);
    }
    busy.computeIfPresent(pod, (key, calls) -> calls == 1 ? null : calls - 1);
    running.computeIfPresent(project, (key, calls) -> calls == 1 ? null : calls - 1);
    dispatch();
  }

  /** Moves a call to another pod, if there is one. Does not wait: one extra call does no harm. */
  synchronized URI failOver(URI pod) {
    cooldownUntil.put(pod, nanoTime.getAsLong() + COOLDOWN_NANOS);
    var other = pods.stream().min(byCalls()).orElse(pod);
    busy.computeIfPresent(pod, (key, calls) -> calls == 1 ? null : calls - 1);
    busy.merge(other, 1, Integer::sum);
    return other;
  }

  synchronized RunnerLoad load() {
    return new RunnerLoad(
        busy.values().stream().mapToInt(Integer::intValue).sum(),
        Math.max(pods.size(), wakes ? 1 : 0) * concurrency);
  }

  synchronized int waiting(String project) {
    return (int) waiting.stream().filter(waiter -> waiter.project().equals(project)).count();
  }

  synchronized boolean hasPods() {
    return !pods.isEmpty();
  }

  /** Whether it has pods, or gets one for a call. */
  synchronized boolean isAvailable() {
    return wakes || hasPods();
  }

  /** Calls that a terminating pod finishes need no other pod. */
  synchronized boolean needsPods() {
    return !waiting.isEmpty() || pods.stream().anyMatch(busy::containsKey);
  }

  private void dispatch() {
    for (var pod = free(); pod.isPresent() && !waiting.isEmpty(); pod = free()) {
      var next =
          waiting.stream()
              .min(
                  Comparator.<Waiter>comparingInt(
                          waiter -> running.getOrDefault(waiter.project(), 0))
                      .thenComparing(waiter -> turns.getOrDefault(waiter.project(), 0L)))
              .orElseThrow();
      waiting.remove(next);
      var chosen = podWithChat(next.project()).orElse(pod.get());
      busy.merge(chosen, 1, Integer::sum);
      running.merge(next.project(), 1, Integer::sum);
      turns.put(next.project(), ++turn);
      next.slot().complete(chosen);
    }
    if (waiting.isEmpty()) {
      turns.clear();
    }
  }

  /** Sequential chat turns stay on one pod; concurrent calls are spread. */
  private Optional<URI> podWithChat(String project) {
    return Optional.ofNullable(lastPods.get(project))
        .filter(pod -> !running.containsKey(project))
        .filter(
            pod ->
                busy.getOrDefault(pod, 0) < concurrency
                    && !isCoolingDown(pod, nanoTime.getAsLong()));
  }

  private boolean isCoolingDown(URI pod, long now) {
    return cooldownUntil.containsKey(pod) && cooldownUntil.get(pod) - now > 0;
  }

  private Optional<URI> free() {
    return pods.stream().filter(pod -> busy.getOrDefault(pod, 0) < concurrency).min(byCalls());
  }

  /** Failed pods sort last; otherwise they would always look the least busy. */
  private Comparator<URI> byCalls() {
    long now = nanoTime.getAsLong();
    return Comparator.<URI, Boolean>comparing(pod -> isCoolingDown(pod, now))
        .thenComparing(pod -> busy.getOrDefault(pod, 0));
  }

  /** Evicts the newest waiter of the project that has the most. */
  private boolean evictFor(String project) {
    var counts = new HashMap<String, Integer>();
    waiting.forEach(waiter -> counts.merge(waiter.project(), 1, Integer::sum));
    var max = counts.entrySet().stream().max(Map.Entry.comparingByValue());
    if (max.isEmpty() || max.get().getValue() <= counts.getOrDefault(project, 0) + 1) {
      return false;
    }
    for (int i = waiting.size() - 1; i >= 0; i--) {
      if (waiting.get(i).project().equals(max.get().getKey())) {
        waiting.remove(i).slot().completeExceptionally(Refused.capacityExhausted());
        return true;
      }
    }
    return false;
  }
}
