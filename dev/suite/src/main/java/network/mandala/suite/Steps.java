package network.mandala.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import network.mandala.admin.install.Installation;
import network.mandala.cli.console.Console;
import network.mandala.cli.console.Failure;
import network.mandala.cli.process.Checkout;
import network.mandala.cli.process.Program;
import network.mandala.cli.process.ProgramRunner;
import network.mandala.cluster.Cluster;

/**
 * The steps that a test run is made of. Each returns how it ended and does not throw for a test
 * that failed.
 */
final class Steps {
  private static final Duration PROGRAMS = Duration.ofHours(1);
  private static final Duration MAVEN = Duration.ofMinutes(65);
  private static final Duration CHECKS = Duration.ofMinutes(20);

  /**
   * Failsafe's tests, without the phases before them: those would make archives, and compile each
   * module again because an archive that it needs is new.
   */
  private static final List<String> FAILSAFE =
      List.of("test-compile", "failsafe:integration-test", "failsafe:verify");

  private final Checkout checkout;
  private final Console console;
  private final ProgramRunner runner;
  private final String group;
  private final UnaryOperator<TestReport> skipRule;

  Steps(Checkout checkout, Console console, String group, UnaryOperator<TestReport> skipRule) {
    this.checkout = checkout;
    this.console = console;
    this.group = group;
    this.skipRule = skipRule;
    this.runner =
        new ProgramRunner(console, checkout.root().resolve("target/test-logs").resolve(group));
  }

  /** The packages and upstream programs that tests start: an API server, a registry. */
  StepResult programs(List<String> moreScripts) {
    return timed(
        "programs",
        null,
        () -> {
          runner.follow(
              script("getting the packages that tests need", "cluster/packages.sh jq", PROGRAMS));
          runner.follow(
              script("getting the programs that tests start", "cluster/programs.sh", PROGRAMS)
                  .withArguments(
                      "kubernetes",
                      "registry",
                      "prometheus",
                      "pebble",
                      "seaweedfs",
                      "compose",
                      "gateway-api"));
          runner.lines(
              Program.of(
                  "compiling p2p", checkout.root(), PROGRAMS, "bash", "services/p2p/build.sh"));
          runner.follow(
              script(
                      "making the images of the servers that tests start",
                      "cluster/service-images.sh",
                      PROGRAMS)
                  .withArguments("mysql", "llama"));
          moreScripts.forEach(command -> runner.lines(script(command, command, PROGRAMS)));
          return TestReport.EMPTY;
        });
  }

  /** A failure is left to the step that needs the missing file: that one tries again. */
  void fillCache() {
    try {
      runner.run(
          script("making the cluster's images meanwhile", "tests/cluster/fill-cache.sh", PROGRAMS));
    } catch (Failure failure) {
      console.progress(failure.getMessage());
    }
  }

  /**
   * Surefire's tests, of every module: they start no server.
   *
   * @param more goals and options of Maven
   */
  StepResult unitTests(List<String> more) {
    var arguments = new ArrayList<>(List.of("test"));
    arguments.addAll(more);
    return maven("testing the modules", "unit tests", arguments, Map.of(), List.of());
  }

  /** One class that starts no server. The method is empty or begins with "#". */
  StepResult unitTest(TestClass test, String method) {
    var arguments =
        List.of(
            "test",
            "-pl",
            test.module(),
            "-am",
            "-Dtest=" + test.name() + method,
            "-Dsurefire.failIfNoSpecifiedTests=false");
    return maven("testing " + test.simpleName(), "unit tests", arguments, Map.of(), List.of(test));
  }

  /** Tests that start an API server, a database, a registry or another program. */
  StepResult serverTests(List<TestClass> tests, String method) {
    return maven(
        "testing the modules with servers",
        "tests with servers",
        failsafe(tests, method),
        Map.of(),
        tests);
  }

  /** The tests on the cluster, through the command line. */
  StepResult endToEnd(Cluster cluster, List<TestClass> tests, String method) {
    var arguments = failsafe(tests, method);
    arguments.addAll(List.of("-Dmandala.e2e.skip=false", "-Dmandala.home=" + checkout.root()));
    return maven(
        "testing on the cluster",
        "end to end",
        arguments,
        Map.of("KUBECONFIG", cluster.kubeconfig().toString()),
        tests);
  }

  private static List<String> failsafe(List<TestClass> tests, String method) {
    var modules = tests.stream().map(TestClass::module).distinct().toList();
    var names = tests.stream().map(test -> test.name() + method).toList();
    var arguments = new ArrayList<>(FAILSAFE);
    arguments.addAll(
        List.of(
            "-pl",
            String.join(",", modules),
            "-am",
            "-Dit.test=" + String.join(",", names),
            "-Dfailsafe.failIfNoSpecifiedTests=false"));
    return arguments;
  }

  StepResult script(TestGroup tests) {
    var timeout = CHECKS.plusMinutes(2L * tests.minutes());
    return checks("checks", script("testing " + tests.name(), tests.script(), timeout));
  }

  StepResult deleteCluster() {
    return install(
        "deleting the cluster",
        () ->
            runner.run(
                script("deleting the local cluster", "mandala down --cluster local", CHECKS)));
  }

  /** The linters of scripts, Go and Python. Java is checked when it is compiled. */
  StepResult linters() {
    return checks("linters", Program.of("linting", checkout.root(), CHECKS, "bash", ".ci/lint"));
  }

  /** Gives the local cluster what only its tests need. */
  void prepareForTests(Cluster cluster, List<String> images) {
    if (cluster.facts().ownNetwork()) {
      if (!images.isEmpty()) {
        runner.follow(
            script(
                    "providing the images of tests",
                    "tests/cluster/provide-test-images.sh",
                    PROGRAMS)
                .withArguments(images.toArray(String[]::new)));
      }
      runner.follow(
          script(
              "starting a stand-in metadata service",
              "tests/cluster/metadata-stand-in.sh",
              CHECKS));
    }
  }

  /** A script that prints one line per check. */
  private StepResult checks(String name, Program program) {
    var log = runner.logFile(program);
    return timed(
        name,
        log,
        () -> {
          int status = runner.exitCode(program);
          var report = tap(group, log);
          if (status != 0 && report.count().failed() == 0) {
            throw new Failure(
                "ended with exit code " + status + ": " + ProgramRunner.lastLines(log, 3));
          }
          return report;
        });
  }

  /** A step of {@link Installation}. */
  StepResult install(String name, Runnable step) {
    return timed(
        name,
        null,
        () -> {
          step.run();
          return TestReport.EMPTY;
        });
  }

  private StepResult maven(
      String title,
      String name,
      List<String> arguments,
      Map<String, String> environment,
      List<TestClass> expected) {
    // As many modules at a time as there are cores. The reports tell what failed: a failed test
    // must not stop the modules that depend on its own.
    var command =
        new ArrayList<>(
            List.of("mvn", "-T1C", "--fail-at-end", "-Dmaven.test.failure.ignore=true"));
    command.addAll(arguments);
    var variables = new HashMap<>(environment);
    variables.put(
        "MAVEN_OPTS",
        "--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow"
            + " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    var program = new Program(title, command, checkout.root(), variables, MAVEN);
    var log = runner.logFile(program);
    var start = Instant.now();
    return timed(
        name,
        log,
        () -> {
          var said = new MavenLog(log);
          int status;
          try {
            status = runner.exitCode(program);
          } catch (Failure stopped) {
            return TestReport.read(checkout.root(), start)
                .plus(
                    TestReport.lost(
                        "%s Under way: %s"
                            .formatted(stopped.getMessage(), String.join(", ", said.underWay()))));
          }
          var report = TestReport.read(checkout.root(), start);
          if (status != 0 && report.count().failed() == 0) {
            throw new Failure("Maven ended with exit code " + status + ": " + said.firstError());
          }
          return said.lostTests()
              .map(why -> report.plus(TestReport.lost(why)))
              .orElse(report)
              .expecting(expected);
        });
  }

  private StepResult timed(String name, Path log, Supplier<TestReport> step) {
    var start = Instant.now();
    try {
      var report = skipRule.apply(step.get());
      return StepResult.passed(group + ": " + name, report, since(start), log);
    } catch (Failure failure) {
      console.progress(name + " FAILED: " + failure.getMessage());
      return StepResult.failed(
          group + ": " + name, failure.getMessage(), TestReport.EMPTY, since(start), log);
    }
  }

  private static Duration since(Instant start) {
    return Duration.between(start, Instant.now());
  }

  /** The command is a path in the checkout and its arguments, separated by spaces. */
  private Program script(String title, String command, Duration timeout) {
    return Program.of(title, checkout.root(), timeout, "bash").withArguments(command.split(" "));
  }

  private static TestReport tap(String name, Path log) {
    try (var lines = Files.lines(log)) {
      return TapReport.parse(name, lines);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
