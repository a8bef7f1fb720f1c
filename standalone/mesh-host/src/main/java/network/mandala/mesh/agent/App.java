package network.mandala.mesh.agent;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mandala.mesh.log.Log;
import network.mandala.mesh.message.Desired;
import network.mandala.runtime.Backoff;

/** The instances of one app on this machine. Not thread-safe. */
final class App {
  private static final Backoff BACKOFF =
      new Backoff(Duration.ofMillis(250), 2, Duration.ofSeconds(30));

  /** An instance that was healthy for so long has not failed to start. */
  private static final Duration STABLE = Duration.ofSeconds(10);

  private final String name;
  private final Duration warmup;
  private final Log log;
  private final List<Instance> instances = new ArrayList<>();
  private final Map<Revision, Failures> failures = new HashMap<>();
  private final Map<String, AppStatus.Serving> serving = new HashMap<>();
  private final Autoscaler autoscaler;
  private int instancesInMesh;
  private Desired.App desired;
  private Revision active;

  /**
   * The most instances in the whole mesh that the active revision's last Plan and Budget allowed.
   */
  private int activeMaxInstances;

  /** Of one revision, in a row. */
  private record Failures(int count, long retryAtNanos, String last) {
    /** The count stays, so that a program that keeps crashing restarts ever more slowly. */
    Failures recovered() {
      return new Failures(count, retryAtNanos, "");
    }
  }

  App(Desired.App desired, Duration warmup, Duration cooldown, Log log) {
    this.name = desired.plan().appName();
    this.desired = desired;
    this.active = Revision.of(desired);
    this.warmup = warmup;
    this.log = log;
    this.autoscaler = new Autoscaler(cooldown, System.nanoTime());
    this.instancesInMesh = desired.instances();
  }

  List<Instance> instances() {
    return List.copyOf(instances);
  }

  Stream<String> filesInUse() {
    return Stream.of(active.filesDigest(), desired.filesDigest());
  }

  /** Returns how many instances the whole mesh runs from now on. */
  int scale(Desired.App now, OtherMachines others) {
    int count =
        others
            .findLoads(name)
            .map(loads -> autoscaler.update(now, load(), loads, System.nanoTime()))
            .orElse(now.instances());
    if (count != instancesInMesh) {
      log.info("%s: scaling from %d to %d instances", name, instancesInMesh, count);
      instancesInMesh = count;
    }
    return count;
  }

  private Load load() {
    var readings =
        instances.stream()
            .filter(it -> it.revision().equals(active))
            .flatMapToInt(it -> it.findCpuPercent().stream())
            .summaryStatistics();
    return new Load((int) readings.getCount(), (int) readings.getSum(), autoscaler.wanted());
  }

  /**
   * @param leaving gets the instances that are no longer wanted
   */
  AppStatus reconcile(
      Desired.App now,
      Share share,
      OtherMachines others,
      Function<Revision, Instance> start,
      List<Instance> leaving) {
    var wanted = Revision.of(now);
    if (!now.equals(desired)) {
      failures.remove(wanted);
    }
    desired = now;
    removeFailed(leaving);
    var seen = instances.stream().map(App::observe).toList();
    var rollout = Rollout.decide(active, activeShare(share, others), wanted, share, seen, warmup);
    if (!rollout.active().equals(active)) {
      var files = active.filesDigest().equals(wanted.filesDigest()) ? "" : ", with changed files";
      log.info(
          "%s: switching from %s to %s%s", name, active.shortDigest(), wanted.shortDigest(), files);
      active = rollout.active();
    }
    if (active.equals(wanted)) {
      activeMaxInstances = now.maxInstances();
    }
    instances.stream()
        .filter(it -> rollout.retire().contains(it.slot().name()))
        .forEach(leaving::add);
    instances.removeAll(leaving);
    failures.keySet().removeIf(revision -> !revision.equals(active) && !revision.equals(wanted));
    rollout.missing().forEach((revision, count) -> startUnlessWaiting(revision, count, start));
    return status(wanted, share);
  }

  /**
   * An update neither starts a stopped version nor copies a single instance, which may hold state.
   * A machine on which such an update fails therefore serves less than its share, which hinders
   * scaling until it is fixed or stopped.
   */
  private Share activeShare(Share share, OtherMachines others) {
    if (activeMaxInstances == 0) {
      return new Share(0, false);
    }
    return activeMaxInstances == 1 && instancesInMesh > 1 ? others.share(name, 1) : share;
  }

  private static Rollout.Seen observe(Instance instance) {
    var healthy = instance.findHealthy();
    return new Rollout.Seen(
        instance.slot().name(),
        instance.revision(),
        healthy.isPresent(),
        healthy.map(Instance.Healthy::age).orElse(Duration.ZERO));
  }

  private void removeFailed(List<Instance> leaving) {
    for (var instance : instances()) {
      var failure = instance.findFailure();
      if (failure.isEmpty()) {
        continue;
      }
      var revision = instance.revision();
      var before = failures.get(revision);
      boolean wasStable = observe(instance).healthyFor().compareTo(STABLE) >= 0;
      int earlier = before == null || wasStable ? 0 : before.count();
      var delay = BACKOFF.delay(earlier);
      failures.put(
          revision, new Failures(earlier + 1, System.nanoTime() + delay.toNanos(), failure.get()));
      log.warn(
          "%s: %s on %s failed: %s. Trying again in %d ms",
          name, revision.shortDigest(), instance.slot().nodeId(), failure.get(), delay.toMillis());
      instances.remove(instance);
      leaving.add(instance);
    }
  }

  private void startUnlessWaiting(
      Revision revision, int count, Function<Revision, Instance> start) {
    var failed = failures.get(revision);
    if (failed == null || System.nanoTime() - failed.retryAtNanos() >= 0) {
      for (int i = 0; i < count; i++) {
        instances.add(start.apply(revision));
      }
    }
  }

  private AppStatus status(Revision wanted, Share share) {
    var now = new ArrayList<AppStatus.Serving>();
    for (var instance : instances) {
      if (instance.revision().equals(active)) {
        instance.findHealthy().ifPresent(healthy -> now.add(serve(instance, healthy)));
      }
    }
    serving.values().retainAll(now);
    var state = AppStatus.State.STARTING;
    var problem = "";
    if (active.equals(wanted) && now.size() >= share.instances()) {
      state = AppStatus.State.SERVING;
      if (!now.isEmpty()) {
        failures.computeIfPresent(wanted, (_, earlier) -> earlier.recovered());
      }
    } else if (failures.containsKey(wanted) && !failures.get(wanted).last().isEmpty()) {
      state = AppStatus.State.FAILED;
      problem = failures.get(wanted).last();
    }
    return new AppStatus(name, wanted.digest(), desired.plannedAt(), state, problem, now, load());
  }

  private AppStatus.Serving serve(Instance instance, Instance.Healthy healthy) {
    return serving.computeIfAbsent(
        instance.slot().name(),
        _ -> {
          var endpoint = healthy.backend().endpoint();
          log.info(
              "%s: %s on %s serves at %s, process %d",
              name, active.shortDigest(), endpoint.nodeId(), endpoint.url(), healthy.pid());
          return new AppStatus.Serving(healthy.backend(), active.digest(), healthy.pid());
        });
  }
}
