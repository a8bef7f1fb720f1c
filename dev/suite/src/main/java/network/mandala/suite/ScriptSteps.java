package network.mandala.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.mandala.cli.process.Program;
import network.mandala.cli.process.ProgramRunner;
import network.mandala.cluster.Cluster;
import network.mandala.terminal.Failure;

/** The steps that run a script of the checkout. */
record ScriptSteps(Path checkout, StepRunner steps) {
  private static final Duration PROGRAMS = Duration.ofHours(1);
  private static final Duration CHECKS = Duration.ofMinutes(20);

  /** Returns why this machine cannot run the local cluster, or nothing if it can. */
  Optional<String> findClusterObstacle() {
    var check = script("checking this machine", "tests/cluster/check-machine.sh", CHECKS);
    return steps.programs().exitCode(check) == 0
        ? Optional.empty()
        : Optional.of(
            ProgramRunner.lastLines(steps.programs().logFile(check), 1).replace("mandala: ", ""));
  }

  /** Runs the scripts that get what tests start, such as an API server or a registry. */
  StepResult prepare(List<String> commands) {
    return steps.run(
        "programs",
        () ->
            commands.forEach(
                command -> steps.programs().lines(script(command, command, PROGRAMS))));
  }

  /** A failure is left to the step that needs the missing file: that one tries again. */
  void fillCache(TestGroup group) {
    var command = "tests/cluster/fill-cache.sh" + (group.isCore() ? " --core" : "");
    var fill = script("making the cluster's images meanwhile", command, PROGRAMS);
    try {
      steps.programs().run(fill);
    } catch (Failure failure) {
      steps.console().progress(failure.getMessage());
    }
  }

  StepResult checksOf(TestGroup group) {
    var timeout = CHECKS.plusMinutes(2L * group.minutes());
    return checks("checks", script("testing " + group.name(), group.script(), timeout));
  }

  StepResult deleteCluster() {
    var down = script("deleting the local cluster", "mandala down --cluster local", CHECKS);
    return steps.run("deleting the cluster", () -> steps.programs().run(down));
  }

  /** Gives the local cluster what only its tests need. */
  void prepareCluster(Cluster cluster, Batch batch) {
    var programs = steps.programs();
    if (cluster.facts().ownNetwork()) {
      var images = batch.all(TestGroup::images).toArray(String[]::new);
      if (images.length > 0) {
        programs.follow(
            script(
                    "providing the images of tests",
                    "tests/cluster/provide-test-images.sh",
                    PROGRAMS)
                .withArguments(images));
      }
      programs.follow(
          script(
              "starting a stand-in metadata service",
              "tests/cluster/metadata-stand-in.sh",
              CHECKS));
    }
    if (!batch.first().isCore()) {
      programs.run(
          script("creating what tests share", "tests/cluster/create-fixtures.sh", CHECKS)
              .with("KUBECONFIG", cluster.kubeconfig().toString()));
    }
  }

  /** A script that prints one line per check. */
  private StepResult checks(String name, Program program) {
    var log = steps.programs().logFile(program);
    return steps.test(
        name,
        log,
        () -> {
          int status = steps.exitCode(program, TapReport::progress);
          var report = TapReport.parse(steps.groups().getFirst(), read(log).lines());
          if (status != 0 && report.count().failed() == 0) {
            throw new Failure(
                "ended with exit code " + status + ": " + ProgramRunner.lastLines(log, 3));
          }
          return report;
        });
  }

  /** The command is a path in the checkout and its arguments, separated by spaces. */
  private Program script(String title, String command, Duration timeout) {
    return Program.of(title, checkout, timeout, "bash").withArguments(command.split(" ", -1));
  }

  /** A failed check may have printed bytes that are no text. */
  private static String read(Path log) {
    try {
      return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
