package network.mandala.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import network.mandala.admin.install.Installation;
import network.mandala.cli.connection.ClusterOption;
import network.mandala.cli.process.ProgramRunner;
import network.mandala.cluster.Cluster;
import network.mandala.cluster.ClusterSelection;
import network.mandala.suite.TestGroup.ClusterUse;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.Checkout;

/** Which steps a batch of groups has, and in which order. */
final class TestRun {
  private final Checkout checkout;
  private final Console console;
  private final Installation installation;
  private final ClusterOption option;
  private final TestGroups groups;
  private final List<TestClass> classes;

  TestRun(Checkout checkout, Console console, ClusterOption option, TestGroups groups) {
    this.checkout = checkout;
    this.console = console;
    this.option = option;
    this.groups = groups;
    this.installation = new Installation(checkout, console);
    this.classes = TestClass.loadAll(checkout.root());
  }

  List<StepResult> batch(Batch batch) {
    // First: a wrong name would else be told after all modules.
    var selection = option.select(checkout);
    var steps = steps(batch.names());
    var scripts = new ScriptSteps(checkout.root(), steps);
    var group = batch.first();
    if (group.needsLocalCluster() && !selection.isLocal()) {
      return List.of(StepResult.notRun(batch.names(), "it needs --cluster local"));
    }
    var obstacle =
        group.cluster() != ClusterUse.NONE && selection.isLocal()
            ? scripts.findClusterObstacle()
            : Optional.<String>empty();
    if (obstacle.isPresent() && !group.isCore()) {
      return List.of(StepResult.notRun(batch.names(), obstacle.get()));
    }
    if (group.cluster() == ClusterUse.REPLACED) {
      forgetLogins();
    }
    // Unit tests need no program, so they run while programs and images arrive.
    var programs =
        CompletableFuture.supplyAsync(
            () -> scripts.prepare(groups.preparationOf(batch)), Thread::startVirtualThread);
    boolean installs = group.cluster() == ClusterUse.INSTALLED && obstacle.isEmpty();
    var cache =
        programs.thenAcceptAsync(
            result -> {
              if (result.ok() && installs && selection.isLocal()) {
                scripts.fillCache(group);
              }
            },
            Thread::startVirtualThread);
    var maven = new MavenSteps(checkout.root(), steps);
    var results = new ArrayList<StepResult>();
    if (group.isCore()) {
      results.addAll(maven.unitTests());
    }
    results.add(programs.join());
    if (!results.getLast().ok()) {
      return results;
    }
    var withServers = classesOf(batch, test -> !test.needsCluster());
    if (!withServers.isEmpty()) {
      results.addAll(maven.serverTests(withServers, ""));
    }
    cache.join(); // the installation removes the cache of Go's compiler
    if (obstacle.isPresent()) {
      var left = classesOf(batch, TestClass::needsCluster).get(group.name());
      results.add(steps.test("end to end", null, () -> TestReport.skipped(left, obstacle.get())));
    } else if (installs) {
      results.addAll(onCluster(batch, selection, steps));
    } else if (group.cluster() == ClusterUse.REPLACED) {
      results.addAll(
          List.of(scripts.deleteCluster(), scripts.checksOf(group), scripts.deleteCluster()));
    } else if (!group.script().isEmpty()) {
      results.add(scripts.checksOf(group));
    }
    return results;
  }

  private List<StepResult> onCluster(Batch batch, ClusterSelection selection, StepRunner steps) {
    var scripts = new ScriptSteps(checkout.root(), steps);
    var before = new AtomicReference<ClusterInventory>();
    var installed =
        steps.run(
            "installation",
            () -> {
              var cluster = installation.cluster(selection);
              install(cluster, batch);
              scripts.prepareCluster(cluster, batch);
              before.set(ClusterInventory.load(cluster));
            });
    var results = new ArrayList<>(List.of(installed));
    if (!installed.ok()) {
      return results;
    }
    var cluster = running(selection);
    var tests = classesOf(batch, TestClass::needsCluster);
    if (!tests.isEmpty()) {
      results.addAll(new MavenSteps(checkout.root(), steps).endToEnd(cluster, tests, ""));
    }
    if (!batch.first().script().isEmpty()) {
      results.add(scripts.checksOf(batch.first()));
    }
    // On a provider's cluster, tenants create projects meanwhile.
    if (!cluster.isGiven()) {
      results.add(
          steps.run(
              "clean-up",
              () -> ClusterInventory.load(cluster).requireNothingAddedSince(before.get())));
    }
    return results;
  }

  /** The core's journey needs neither the market nor autoscaling, which take minutes to compile. */
  private void install(Cluster cluster, Batch batch) {
    forgetLogins();
    if (batch.first().isCore()) {
      installation.installWithoutExtras(cluster, List.of());
    } else {
      installation.install(cluster, testValues(cluster));
    }
    if (!cluster.isGiven()) {
      console.progress("the cluster has the tests' keys and values until your next ./mandala up");
    }
  }

  private Map<String, List<TestClass>> classesOf(Batch batch, Predicate<TestClass> wanted) {
    var byGroup = new TreeMap<String, List<TestClass>>();
    for (var group : batch.groups()) {
      byGroup.put(group.name(), groups.classesOf(group, classes).stream().filter(wanted).toList());
    }
    byGroup.values().removeIf(List::isEmpty);
    return byGroup;
  }

  /**
   * Empties the configuration folder that the launcher gives to tests, because a login pins the key
   * of an earlier installation. The tests' own keys stay, so that the installation need not change.
   */
  private void forgetLogins() {
    var folder = checkout.cache().resolve("tests/config/mandala");
    if (Files.isDirectory(folder)) {
      try (var files = Files.newDirectoryStream(folder, "*.json")) {
        for (var file : files) {
          Files.delete(file);
        }
      } catch (IOException e) {
        throw new Failure("the tests' logins cannot be deleted: remove " + folder, e);
      }
    }
  }

  /** Set from the start, so that no test upgrades the release. A provider's is left as it is. */
  private List<Path> testValues(Cluster cluster) {
    return cluster.facts().ownNetwork()
        ? List.of(checkout.root().resolve("tests/src/test/resources/e2e/network-values.yaml"))
        : List.of();
  }

  /** Surefire's tests alone. */
  Summary unit() {
    return Summary.of(new MavenSteps(checkout.root(), steps(List.of("unit"))).unitTests());
  }

  /** One class, or CLASS#method, in the module that has it. */
  Summary only(String name) {
    var className = name.replaceFirst("#.*", "");
    var method = name.substring(className.length());
    var test =
        classes.stream()
            .filter(found -> ("." + found.name()).endsWith("." + className))
            .findFirst()
            .orElseThrow(
                () ->
                    new Failure(
                        "there is no test class " + className + " in any module's src/test/java"));
    var steps = steps(List.of("only"));
    var maven = new MavenSteps(checkout.root(), steps);
    if (!test.needsServers()) {
      return Summary.of(maven.unitTest(test, method));
    }
    var scripts = new ScriptSteps(checkout.root(), steps);
    var batch = new Batch(List.of(groups.find(test).orElse(groups.core())));
    var prepared = scripts.prepare(groups.preparationOf(batch));
    if (!prepared.ok()) {
      return Summary.of(List.of(prepared));
    }
    var tests = Map.of("only", List.of(test));
    if (!test.needsCluster()) {
      return Summary.of(maven.serverTests(tests, method));
    }
    var selection = option.select(checkout);
    var cluster = running(selection);
    // After "up", the installation knows the developer's keys and not those of the tests.
    if (selection.isLocal()) {
      install(cluster, batch);
    }
    scripts.prepareCluster(cluster, batch);
    return Summary.of(maven.endToEnd(cluster, tests, method));
  }

  List<TestGroup> groupsByLastChange() {
    var log =
        Git.ask(
                checkout.root(),
                "log",
                "--max-count=500",
                "--name-only",
                "--no-renames",
                "--format=%x00")
            .orElseThrow(
                () -> new Failure("Git knows no commits here: use --group instead of --changed"));
    return groups.byLastChange(
        Stream.of(log.split("\0")).map(commit -> commit.lines().toList()).toList(), classes);
  }

  private static Cluster running(ClusterSelection selection) {
    return selection
        .running()
        .orElseThrow(() -> new Failure("these tests need the cluster: start it with ./mandala up"));
  }

  private StepRunner steps(List<String> names) {
    var logs = checkout.root().resolve("target/test-logs", String.join("+", names));
    return new StepRunner(
        console,
        new ProgramRunner(console, logs),
        names,
        Boolean.parseBoolean(System.getenv("CI"))
            ? report -> report.failingSkips(groups.maySkip())
            : UnaryOperator.identity());
  }
}
