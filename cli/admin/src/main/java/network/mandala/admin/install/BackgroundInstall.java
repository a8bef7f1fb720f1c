package network.mandala.admin.install;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.cli.follow.Polling;
import network.mandala.tenant.service.progress.Progress;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.Checkout;

/**
 * The process that adds what the first agent did not wait for: {@code mandala up --complete}, in
 * the background. It begins while the first agent is built.
 */
final class BackgroundInstall {
  static final String OPTION = "--complete";

  /** How a command begins to say why it failed. */
  private static final String PROBLEM = "mandala: ";

  /** A line of progress, after its time. */
  private static final Pattern STEP =
      Pattern.compile("(?m)^\\[[ \\d:]+] (?!left: )[ .]*(?:left: )?(.+)\n");

  private static final String NAME = "models, databases, metrics";

  /** A tenth of the usual share: the lowest priority would never finish on a busy machine. */
  private static final int NICE = 10;

  /** Linux shares the processors between sessions first, so the session needs the priority too. */
  private static final String RENICE =
      "{ echo %1$d >/proc/%2$s/autogroup; renice --priority %1$d -g %2$s; } >/dev/null 2>&1";

  /** How far it has come. It writes the line of each stage into its log. */
  enum Stage {
    CONSOLE("the console and the signed API", ", then models, billing and autoscaling"),
    MODELS("models and billing", ", then autoscaling"),
    AUTOSCALING("default base images and autoscaling", "");

    private final String parts;
    private final String later;

    Stage(String parts, String later) {
      this.parts = parts;
      this.later = later;
    }

    String left() {
      return parts + later;
    }

    String line() {
      return "left: " + left();
    }
  }

  private final Checkout checkout;

  BackgroundInstall(Checkout checkout) {
    this.checkout = checkout;
  }

  /** Where it says what it does, and why it failed if it did. */
  Path log() {
    return checkout.logs().resolve("complete.log");
  }

  /** Starts it with these options of {@code mandala up}. */
  void start(List<String> options) {
    // A session of its own: it goes on when the terminal is closed.
    var command =
        new ArrayList<>(
            List.of(
                "setsid",
                "sh",
                "-c",
                RENICE.formatted(NICE, "$$") + "; exec \"$0\" \"$@\"",
                checkout.root().resolve("mandala").toString(),
                "up",
                OPTION));
    command.addAll(options);
    command.add("--cluster=local"); // It inherits KUBECONFIG, which may name another cluster.
    try {
      Files.createDirectories(checkout.logs());
      var process =
          new ProcessBuilder(command)
              .redirectInput(Path.of("/dev/null").toFile())
              .redirectErrorStream(true)
              .redirectOutput(log().toFile())
              .start();
      pidFile().write(process.toHandle());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start the background installation", e);
    }
  }

  /** For {@code mandala status}; empty when there is nothing to say any more. */
  Optional<StatusLine> part() {
    if (isRunning()) {
      return Optional.of(
          StatusLine.healthy(NAME, "still being made: " + stage().left() + "; see " + log()));
    }
    return findProblem().map(problem -> StatusLine.unhealthy(NAME, problem, "mandala up"));
  }

  private Optional<String> findProblem() {
    return readLog()
        .lines()
        .filter(line -> line.startsWith(PROBLEM))
        .findFirst()
        .map(line -> line.substring(PROBLEM.length()));
  }

  /** The last stage that it has begun. */
  Stage stage() {
    var log = readLog();
    return Stream.of(Stage.values())
        .filter(stage -> log.contains(stage.line()))
        .reduce(Stage.CONSOLE, (_, later) -> later);
  }

  /** Whether another {@code up} with these values can leave the installation to this process. */
  boolean covers(List<Path> values) {
    return isRunning() && values.isEmpty();
  }

  /** Returns when it has ended, well or not. */
  void awaitEnd(Console console) {
    follow(console, "the rest of 'mandala up'", () -> false);
  }

  /** Returns when it has ended, or has begun the stage that leaves Mandala's release as it is. */
  void awaitProcesses(Console console) {
    follow(console, Stage.MODELS.parts, () -> stage() == Stage.AUTOSCALING);
  }

  /** If it runs, waits until it has finished a stage, and fails if it ends before that. */
  void await(Stage wanted, Console console) {
    BooleanSupplier isPast = () -> stage().compareTo(wanted) > 0;
    if (isPast.getAsBoolean()) {
      return;
    }
    if (!isRunning()) {
      // The part may have been installed in another way since, so the command tries.
      findProblem()
          .ifPresent(
              problem -> console.progress("the background installation has failed: " + problem));
      return;
    }
    follow(console, wanted.parts, isPast);
    var problem = findProblem();
    // No line follows the last stage.
    if (!isPast.getAsBoolean() && (problem.isPresent() || stage() != Stage.AUTOSCALING)) {
      throw new Failure(
          "%s were not installed: %s. './mandala up' tries again; the log is %s"
              .formatted(wanted.parts, problem.orElse("the installation was stopped"), log()));
    }
  }

  /** The console opens before models work, and its pages cannot know that they will. */
  void tellOfMissingModels(Console console) {
    if (isRunning() && stage() == Stage.MODELS) {
      console.progress(
          "models, billing and agents for members are still being installed: see ./mandala status");
    }
  }

  /** Shows its steps. It has the usual priority while somebody waits for it. */
  private void follow(Console console, String what, BooleanSupplier isEnough) {
    var shown = new AtomicReference<String>();
    try {
      new Polling(console)
          .follow(
              this::lastStep,
              step -> {
                if (!isRunning() || isEnough.getAsBoolean()) {
                  return new Progress.Arrived();
                }
                if (!step.equals(shown.getAndSet(step))) {
                  renice(0); // At each step, because another command may have stopped waiting.
                }
                return new Progress.Underway("waiting for %s: %s".formatted(what, step));
              },
              Duration.ofHours(1));
    } finally {
      renice(NICE);
    }
  }

  private String lastStep() {
    return STEP.matcher(readLog())
        .results()
        .map(step -> step.group(1))
        .reduce("starting", (_, later) -> later);
  }

  /** A failed program may have written bytes that are no text. */
  private String readLog() {
    try {
      return new String(Files.readAllBytes(log()), StandardCharsets.UTF_8);
    } catch (NoSuchFileException e) {
      return "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void renice(int nice) {
    var running = pidFile().find();
    try {
      if (running.isPresent()) {
        new ProcessBuilder("sh", "-c", RENICE.formatted(nice, running.get().pid()))
            .start()
            .onExit()
            .join();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot change the priority of the background installation", e);
    }
  }

  boolean isRunning() {
    return pidFile().find().isPresent();
  }

  /** After its work was done by somebody else, or its cluster is gone. */
  void forgetProblem() {
    try {
      if (findProblem().isPresent()) {
        Files.deleteIfExists(log());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends it with all that it started. */
  void stop() {
    pidFile()
        .find()
        .ifPresent(
            process -> {
              process.descendants().forEach(ProcessHandle::destroy);
              process.destroy();
              process.onExit().join();
            });
  }

  private PidFile pidFile() {
    return new PidFile(checkout.cache().resolve("complete.pid"));
  }
}
