package network.mandala.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import network.mandala.cli.connection.ClusterOption;
import network.mandala.cli.console.Console;
import network.mandala.cli.console.Failure;
import network.mandala.admin.install.Installation;
import network.mandala.cli.process.Checkout;
import network.mandala.cluster.Cluster;

/** Which steps a test run has, and in which order. */
final class TestRun {
  /**
   * The reports tell what failed: a failed test in one module must not keep those of the modules
   * that need it from being run.
   */
  private static final String TELL_ALL = "-Dmaven.test.failure.ignore=true";

  private final Checkout checkout;
  private final Console console;
  private final Steps steps;
  private final Installation installation;
  private final ClusterOption option;

  TestRun(Checkout checkout, Console console, ClusterOption option) {
    this.checkout = checkout;
    this.console = console;
    this.option = option;
    this.steps = new Steps(checkout, console);
    this.installation = new Installation(checkout, console);
  }

  /**
   * The modules first: a cluster that waits for them would take a tenth of a small machine. Their
   * unit tests need no program, so they run while the programs arrive. The cluster's images are
   * made beside the modules' tests. Its own life is tested last, because that ends it.
   */
  Summary everything() {
    // First: a wrong name would else be told after all modules.
    var selection = option.select(checkout);
    var programs = CompletableFuture.supplyAsync(steps::programs, Thread::startVirtualThread);
    var cache =
        programs.thenAcceptAsync(
            result -> {
              if (result.ok() && selection.isLocal()) {
                steps.fillCache();
              }
            },
            Thread::startVirtualThread);
    var results = new ArrayList<StepResult>();
    results.add(steps.unitTests(List.of("spotless:check", TELL_ALL, "--fail-at-end")));
    results.add(steps.linters());
    results.add(programs.join());
    if (results.getLast().ok()) {
      results.add(steps.serverTests(List.of(TELL_ALL, "--fail-at-end")));
      var cluster = new AtomicReference<Cluster>();
      results.add(steps.install("cluster", () -> cluster.set(installation.cluster(selection))));
      cache.join(); // the installation removes the cache of Go's compiler
      results.addAll(onTheCluster(cluster.get()));
    }
    return Summary.of(results);
  }

  private List<StepResult> onTheCluster(Cluster cluster) {
    if (cluster == null) {
      return List.of(StepResult.skipped("end to end", "there is no cluster"));
    }
    var results = new ArrayList<StepResult>();
    results.add(
        steps.install(
            "installation",
            () -> {
              installation.install(cluster, testValues(cluster));
              steps.prepareForTests(cluster);
            }));
    results.add(
        results.getFirst().ok()
            ? steps.endToEnd(cluster, "")
            : StepResult.skipped("end to end", "Mandala is not installed"));
    if (cluster.facts().ownNetwork()) {
      results.add(steps.lifecycle());
    }
    return results;
  }

  /** Set from the start, so that no test upgrades the release. A provider's is left as it is. */
  private List<Path> testValues(Cluster cluster) {
    return cluster.facts().ownNetwork()
        ? List.of(checkout.root().resolve("tests/src/test/resources/e2e/network-values.yaml"))
        : List.of();
  }

  /** Surefire's tests alone. */
  Summary unit() {
    return Summary.of(List.of(steps.unitTests(List.of("--fail-at-end"))));
  }

  /** One class, in the module that has it. */
  Summary only(String name) {
    var file = find(name.replaceFirst("#.*", ""));
    var module = checkout.root().relativize(file).toString().replaceFirst("/src/test/.*", "");
    boolean integration = name.replaceFirst("#.*", "").endsWith("IT");
    StepResult result;
    if (integration && file.toString().contains("/e2e/")) {
      var cluster =
          option
              .select(checkout)
              .running()
              .orElseThrow(
                  () -> new Failure(name + " needs the cluster: start it with ./mandala up"));
      steps.prepareForTests(cluster);
      result = steps.endToEnd(cluster, name);
    } else {
      result = steps.one(module, name, integration);
    }
    return Summary.of(List.of(result));
  }

  private Path find(String name) {
    var matcher =
        FileSystems.getDefault().getPathMatcher("glob:**/src/test/java/**/" + name + ".java");
    try (var files = Files.find(checkout.root(), 20, (file, _) -> matcher.matches(file))) {
      return files
          .findFirst()
          .orElseThrow(
              () ->
                  new Failure("there is no test class " + name + " in any module's src/test/java"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
