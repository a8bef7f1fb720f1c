package network.mandala.suite;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mandala.cli.process.Program;
import network.mandala.cluster.Cluster;
import network.mandala.terminal.Failure;

/** The steps that run Maven. Their classes are given by the name of their group. */
record MavenSteps(Path checkout, StepRunner steps) {
  private static final Duration TIMEOUT = Duration.ofMinutes(90);

  /** Surefire's tests, of every module: they start no server. */
  List<StepResult> unitTests() {
    return run("unit tests", maven("testing the modules", "test"), Map.of());
  }

  /** One class that starts no server. The method is empty or begins with "#". */
  List<StepResult> unitTest(TestClass test, String method) {
    var program =
        maven(
            "testing " + test.simpleName(),
            "test",
            "-pl",
            test.module(),
            "-am",
            "-Dtest=" + test.name() + method,
            "-Dsurefire.failIfNoSpecifiedTests=false");
    return run("unit tests", program, Map.of(steps.groups().getFirst(), List.of(test)));
  }

  /** Tests that start an API server, a database, a registry or another program. */
  List<StepResult> serverTests(Map<String, List<TestClass>> tests, String method) {
    return run(
        "tests with servers", failsafe("testing the modules with servers", tests, method), tests);
  }

  /** The tests on the cluster, through the command line. */
  List<StepResult> endToEnd(Cluster cluster, Map<String, List<TestClass>> tests, String method) {
    var program =
        failsafe("testing on the cluster", tests, method)
            .withArguments("-Dmandala.e2e.skip=false", "-Dmandala.home=" + checkout)
            .with("KUBECONFIG", cluster.kubeconfig().toString());
    return run("end to end", program, tests);
  }

  /**
   * Failsafe's tests, without the phases before them: those would make archives, and compile each
   * module again because an archive that it needs is new.
   */
  private Program failsafe(String title, Map<String, List<TestClass>> byGroup, String method) {
    var tests = byGroup.values().stream().flatMap(List::stream).toList();
    var modules = tests.stream().map(TestClass::module).distinct().toList();
    var names = tests.stream().map(test -> test.name() + method).toList();
    return maven(title, "test-compile", "failsafe:integration-test", "failsafe:verify")
        .withArguments("-pl", String.join(",", modules), "-am")
        .withArguments(
            "-Dit.test=" + String.join(",", names), "-Dfailsafe.failIfNoSpecifiedTests=false");
  }

  /**
   * It builds as many modules at a time as there are cores. A failed test must not stop the modules
   * that depend on its own, so only the reports tell what failed.
   */
  private Program maven(String title, String... arguments) {
    return Program.of(title, checkout, TIMEOUT, "mvn", "-T1C", "--fail-at-end")
        .withArguments("-Dmaven.test.failure.ignore=true", MavenLog.SHOW_MODULES)
        .withArguments(arguments)
        .with(
            "MAVEN_OPTS",
            "--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow"
                + " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
  }

  private List<StepResult> run(String name, Program program, Map<String, List<TestClass>> tests) {
    var start = Instant.now();
    var log = steps.programs().logFile(program);
    var problems = new ArrayList<String>();
    var said = new MavenLog(log);
    try {
      int status = steps.exitCode(program, MavenLog::progress);
      if (status != 0) {
        problems.add("Maven ended with exit code " + status + ": " + said.firstError());
      }
      said.lostTests().ifPresent(why -> problems.add("tests that began have no result: " + why));
    } catch (Failure stopped) {
      problems.add(
          "%s Under way: %s".formatted(stopped.getMessage(), String.join(", ", said.underWay())));
    }
    return new MavenRun(name, log, start.until(Instant.now()), problems)
            .results(steps.groups(), tests, classes -> TestReport.read(checkout, start, classes))
            .stream()
            .map(steps::judgingSkips)
            .toList();
  }
}
