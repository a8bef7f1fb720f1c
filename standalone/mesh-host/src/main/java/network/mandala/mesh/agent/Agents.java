package network.mandala.mesh.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mandala.mesh.log.Log;
import network.mandala.mesh.message.Desired;

/** The agents {@code node-1} to {@code node-N}, over which instances spread. Not thread-safe. */
public final class Agents {
  /** Of one app on one machine, so that a mistyped Plan does not exhaust it. */
  public static final int MAX_INSTANCES = 100;

  private static final Duration MAX_STOP = Duration.ofSeconds(45);

  private final Settings settings;
  private final Instance.Context context;
  private final List<String> nodeIds;
  private final Map<String, App> apps = new TreeMap<>();
  private final List<Instance> leaving = new ArrayList<>();
  private long started;

  /**
   * @param warmup how long new instances are healthy before they take over
   * @param startup how long a program may take to become healthy
   * @param cooldown how long an instance that was added under load stays after it was last needed
   */
  public record Settings(
      Path runFolder, int count, Duration warmup, Duration startup, Duration cooldown) {}

  /**
   * Deletes the instances' folders of a mesh that was killed.
   *
   * @param onChange called from any thread when {@link #reconcile} has work
   */
  public Agents(Settings settings, Launcher launcher, Log log, Runnable onChange)
      throws IOException, InterruptedException {
    this.settings = settings;
    this.context =
        new Instance.Context(
            launcher, settings.startup(), Autoscaler.interval(settings.cooldown()), log, onChange);
    this.nodeIds = IntStream.rangeClosed(1, settings.count()).mapToObj(i -> "node-" + i).toList();
    for (var nodeId : nodeIds) {
      var instances = Slot.instancesOf(settings.runFolder(), nodeId);
      launcher.deleteTree(instances);
      Files.createDirectories(instances);
    }
  }

  /** Starts what is missing. The edge must get the result before {@link #retireUnwanted}. */
  public List<AppStatus> reconcile(Desired desired, OtherMachines others) {
    for (var name : List.copyOf(apps.keySet())) {
      if (!desired.apps().containsKey(name)) {
        context.log().info("%s: stopping, because it no longer has a Plan and a Budget", name);
        leaving.addAll(apps.remove(name).instances());
      }
    }
    var statuses = new ArrayList<AppStatus>();
    desired
        .apps()
        .forEach(
            (name, wanted) -> {
              var app =
                  apps.computeIfAbsent(
                      name,
                      _ -> new App(wanted, settings.warmup(), settings.cooldown(), context.log()));
              var share = others.share(name, app.scale(wanted, others));
              var capped =
                  new Share(Math.min(share.instances(), MAX_INSTANCES), share.othersServe());
              statuses.add(
                  app.reconcile(
                      wanted, capped, others, revision -> start(app, name, revision), leaving));
            });
    return statuses;
  }

  /** Returns the digests of the files with which an instance may still have to start. */
  public Set<String> filesInUse() {
    return apps.values().stream().flatMap(App::filesInUse).collect(Collectors.toSet());
  }

  public void retireUnwanted() {
    leaving.removeIf(Instance::hasEnded);
    leaving.forEach(Instance::retire);
  }

  /** On the agent with the fewest of its kind, and then with the fewest of all. */
  private Instance start(App app, String name, Revision revision) {
    var alike = app.instances().stream().filter(it -> it.revision().equals(revision)).toList();
    var all = running().toList();
    var nodeId =
        nodeIds.stream()
            .min(
                Comparator.comparingLong((String id) -> countOn(id, alike))
                    .thenComparingLong(id -> countOn(id, all)))
            .orElseThrow();
    var unique = "%s-%s-%d".formatted(name, revision.shortDigest(), ++started);
    return Instance.start(new Slot(settings.runFolder(), nodeId, name, unique), revision, context);
  }

  private static long countOn(String nodeId, List<Instance> instances) {
    return instances.stream().filter(it -> it.slot().nodeId().equals(nodeId)).count();
  }

  private Stream<Instance> running() {
    return apps.values().stream().flatMap(app -> app.instances().stream());
  }

  public void rotateLogs() {
    running().forEach(instance -> instance.slot().output().rotateIfFull());
  }

  /** Returns when all processes have ended. */
  public void stop() throws InterruptedException {
    running().forEach(leaving::add);
    apps.clear();
    retireUnwanted();
    for (var instance : leaving) {
      instance.awaitEnd(MAX_STOP);
    }
  }
}
