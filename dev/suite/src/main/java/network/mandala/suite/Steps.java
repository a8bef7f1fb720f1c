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
import network.mandala.cli.console.Console;
import network.mandala.cli.console.Failure;
import network.mandala.admin.install.Installation;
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
  private static final String END_TO_END = "network.mandala.tests.e2e.**";

  /**
   * Failsafe's tests, without the phases before them: those would make archives, and compile each
   * module again because an archive that it needs is new.
   */
  private static final List<String> FAILSAFE =
      List.of("test-compile", "failsafe:integration-test", "failsafe:verify");

  private final Checkout checkout;
  private final Console console;
  private final ProgramRunner runner;

  Steps(Checkout checkout, Console console) {
    this.checkout = checkout;
    this.console = console;
    this.runner =
        new ProgramRunner(console, checkout.root().resolve("target").resolve("test-logs"));
  }

  /** The packages and upstream programs that tests start: an API server, a registry. */
  StepResult programs() {
    return timed(
        "programs",
        null,
        () -> {
          runner.follow(script("getting the packages that tests need", "packages.sh", PROGRAMS));
          runner.follow(
              script("getting the programs that tests start", "programs.sh", PROGRAMS)
                  .withArguments("kubernetes", "registry", "prometheus", "pebble", "gateway-api"));
          runner.lines(
              Program.of("compiling p2p", checkout.root(), PROGRAMS, "bash", "p2p/build.sh"));
          runner.follow(
              script(
                      "making the images of the servers that tests start",
                      "service-images.sh",
                      PROGRAMS)
                  .withArguments("mysql", "llama"));
          return TestReport.EMPTY;
        });
  }

  /** A failure is left to the step that needs the missing file: that one tries again. */
  void fillCache() {
    try {
      runner.run(script("making the cluster's images meanwhile", "fill-cache.sh", PROGRAMS));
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
    return modules("testing the modules", "unit tests", arguments);
  }

  /**
   * The tests of every module that start an API server, a database, a registry or another program.
   */
  StepResult serverTests(List<String> more) {
    var arguments = new ArrayList<>(FAILSAFE);
    arguments.addAll(more);
    return modules("testing the modules with servers", "tests with servers", arguments);
  }

  /** One class of a module, with {@code name} as Maven takes it. */
  StepResult one(String module, String name, boolean withServers) {
    var arguments = new ArrayList<>(List.of("-pl", module, "-am"));
    if (withServers) {
      arguments.addAll(FAILSAFE);
      arguments.addAll(List.of("-Dit.test=" + name, "-Dfailsafe.failIfNoSpecifiedTests=false"));
    } else {
      arguments.addAll(
          List.of("test", "-Dtest=" + name, "-Dsurefire.failIfNoSpecifiedTests=false"));
    }
    return modules("testing " + name, "modules", arguments);
  }

  private StepResult modules(String title, String name, List<String> arguments) {
    // As many modules at a time as there are cores.
    arguments.add("-T1C");
    return maven(title, name, arguments, Map.of());
  }

  /** The tests on the cluster, through the command line. */
  StepResult endToEnd(Cluster cluster, String tests) {
    var arguments = new ArrayList<>(FAILSAFE);
    arguments.addAll(
        List.of(
            "-pl",
            "tests",
            "-am",
            "-Dmandala.e2e.skip=false",
            "-Dmandala.home=" + checkout.root(),
            "-Dit.test=" + (tests.isEmpty() ? END_TO_END : tests),
            "-Dfailsafe.failIfNoSpecifiedTests=false",
            // A test that failed in a module before is told already, and keeps nobody from this.
            "-Dmaven.test.failure.ignore=true",
            // What was compiled for the tests of the modules is taken as it is.
            "-Dmaven.compiler.useIncrementalCompilation=false"));
    return maven(
        "testing on the cluster",
        "end to end",
        arguments,
        Map.of("KUBECONFIG", cluster.kubeconfig().toString()));
  }

  /** Takes the cluster down and proves that it starts, recovers and goes without a trace. */
  StepResult lifecycle() {
    return checks(
        "life of the cluster",
        script("testing how the cluster starts, recovers and goes", "test-lifecycle.sh", CHECKS));
  }

  /** The linters of scripts, Go and Python. Java is checked when it is compiled. */
  StepResult linters() {
    return checks("linters", Program.of("linting", checkout.root(), CHECKS, "bash", ".ci/lint"));
  }

  /** Gives the local cluster what only its tests need. */
  void prepareForTests(Cluster cluster) {
    if (cluster.facts().ownNetwork()) {
      runner.follow(script("providing the images of tests", "provide-test-images.sh", PROGRAMS));
      runner.follow(script("starting a stand-in metadata service", "metadata-stand-in.sh", CHECKS));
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
          var report = tap(name, log);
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
      String title, String name, List<String> arguments, Map<String, String> environment) {
    var command = new ArrayList<>(List.of("mvn"));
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
          return said.lostTests().map(why -> report.plus(TestReport.lost(why))).orElse(report);
        });
  }

  private StepResult timed(String name, Path log, Supplier<TestReport> step) {
    var start = Instant.now();
    try {
      var report = step.get();
      return StepResult.passed(name, report, since(start), log);
    } catch (Failure failure) {
      console.progress(name + " FAILED: " + failure.getMessage());
      return StepResult.failed(name, failure.getMessage(), TestReport.EMPTY, since(start), log);
    }
  }

  private static Duration since(Instant start) {
    return Duration.between(start, Instant.now());
  }

  private Program script(String title, String name, Duration timeout) {
    return Program.of(
        title,
        checkout.root(),
        timeout,
        "bash",
        checkout.root().resolve("cluster").resolve(name).toString());
  }

  private static TestReport tap(String name, Path log) {
    try (var lines = Files.lines(log)) {
      return TapReport.parse(name, lines);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
