package network.mandala.suite;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.admin.install.Installation;
import network.mandala.cli.connection.ClusterOption;
import network.mandala.cli.console.Console;
import network.mandala.cli.console.Failure;
import network.mandala.cli.process.Checkout;
import network.mandala.cli.process.Program;
import network.mandala.cli.process.ProgramRunner;
import network.mandala.cluster.Cluster;
import network.mandala.cluster.ClusterSelection;

/** Which steps a group of tests has, and in which order. */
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

  List<StepResult> group(TestGroup group) {
    // First: a wrong name would else be told after all modules.
    var selection = option.select(checkout);
    if (group.needsLocalCluster() && !selection.isLocal()) {
      return List.of(StepResult.skipped(group.name(), "it needs --cluster local"));
    }
    var steps = steps(group.name());
    var results = new ArrayList<StepResult>();
    // Unit tests need no program, so they run while programs and images arrive.
    var programs =
        CompletableFuture.supplyAsync(
            () -> steps.programs(group.prepare()), Thread::startVirtualThread);
    boolean installs = group.cluster() == TestGroup.ClusterUse.INSTALLED;
    var cache =
        programs.thenAcceptAsync(
            result -> {
              if (result.ok() && installs && selection.isLocal()) {
                steps.fillCache();
              }
            },
            Thread::startVirtualThread);
    if (group.equals(groups.core())) {
      results.add(steps.unitTests(List.of("spotless:check")));
      results.add(steps.linters());
    }
    results.add(programs.join());
    if (!results.getLast().ok()) {
      return results;
    }
    var tests =
        groups.classesOf(group, classes).stream()
            .collect(Collectors.partitioningBy(TestClass::needsCluster));
    if (!tests.get(false).isEmpty()) {
      results.add(steps.serverTests(tests.get(false), ""));
    }
    cache.join(); // the installation removes the cache of Go's compiler
    if (installs) {
      results.add(steps.install("installation", () -> install(selection, group, steps)));
      if (!results.getLast().ok()) {
        return results;
      }
    }
    if (!tests.get(true).isEmpty()) {
      results.add(steps.endToEnd(running(selection), tests.get(true), ""));
    }
    if (group.cluster() == TestGroup.ClusterUse.REPLACED) {
      results.addAll(List.of(steps.deleteCluster(), steps.script(group), steps.deleteCluster()));
    } else if (!group.script().isEmpty()) {
      results.add(steps.script(group));
    }
    return results;
  }

  private void install(ClusterSelection selection, TestGroup group, Steps steps) {
    var cluster = installation.cluster(selection);
    installation.install(cluster, testValues(cluster));
    steps.prepareForTests(cluster, group.images());
  }

  /** Set from the start, so that no test upgrades the release. A provider's is left as it is. */
  private List<Path> testValues(Cluster cluster) {
    return cluster.facts().ownNetwork()
        ? List.of(checkout.root().resolve("tests/src/test/resources/e2e/network-values.yaml"))
        : List.of();
  }

  /** Surefire's tests alone. */
  Summary unit() {
    return Summary.of(List.of(steps("unit").unitTests(List.of())));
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
    var steps = steps("only");
    if (test.needsCluster()) {
      var cluster = running(option.select(checkout));
      steps.prepareForTests(cluster, groups.find(test).map(TestGroup::images).orElse(List.of()));
      return Summary.of(List.of(steps.endToEnd(cluster, List.of(test), method)));
    }
    return Summary.of(
        List.of(
            test.needsServers()
                ? steps.serverTests(List.of(test), method)
                : steps.unitTest(test, method)));
  }

  List<TestGroup> groupsByLastChange() {
    var git =
        Program.of(
            "reading what changed",
            checkout.root(),
            Duration.ofMinutes(1),
            "git",
            "log",
            "--max-count=500",
            "--name-only",
            "--no-renames",
            "--format=%x00");
    var log = String.join("\n", new ProgramRunner(console, checkout.logs()).lines(git));
    return groups.byLastChange(
        Stream.of(log.split("\0")).map(commit -> commit.lines().toList()).toList(), classes);
  }

  private static Cluster running(ClusterSelection selection) {
    return selection
        .running()
        .orElseThrow(() -> new Failure("these tests need the cluster: start it with ./mandala up"));
  }

  private Steps steps(String group) {
    return new Steps(
        checkout,
        console,
        group,
        Boolean.parseBoolean(System.getenv("CI"))
            ? report -> report.failingSkips(groups.maySkip())
            : UnaryOperator.identity());
  }
}
