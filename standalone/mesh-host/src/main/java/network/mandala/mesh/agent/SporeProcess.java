package network.mandala.mesh.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import network.mandala.mesh.sandbox.Sandbox;

/** A running program, which ends with all its children when this JVM does, even by SIGKILL. */
final class SporeProcess {
  private static final String PATH = "/usr/local/bin:/usr/bin:/bin";

  /**
   * Leaves a watchdog that kills the process group when our pipe closes, joins the cgroups that are
   * named before "--", and becomes the program or its sandbox. Arguments are never parsed as shell
   * text.
   */
  private static final String LAUNCH =
      """
      exec 3<&0 </dev/null
      ( (trap '' HUP INT TERM; read -r _ <&3; kill -s KILL -- -$$ || kill -s KILL $$) >/dev/null 2>&1 & )
      while [ "$1" != -- ]; do echo $$ >"$1" || exit 126; shift; done; shift
      exec "$@" 3<&-
      """;

  private final Process process;
  private final Sandbox sandbox;

  private SporeProcess(Process process, Sandbox sandbox) {
    this.sandbox = sandbox;
    this.process = process;
  }

  /**
   * What to start.
   *
   * @param wrapper the words that start the sandbox
   * @param command a file in the folder, and its arguments
   * @param cgroups the files through which it joins its cgroups
   */
  record Launch(
      Path folder,
      List<String> wrapper,
      List<String> command,
      Map<String, String> environment,
      List<Path> cgroups,
      Path output) {}

  /**
   * @param forks shared by all: a fork holds the files that other threads are writing, and Linux
   *     does not run a file that is open for writing
   */
  static SporeProcess start(Launch launch, Sandbox sandbox, ReentrantLock forks)
      throws IOException {
    var words = new ArrayList<String>();
    // Its own session also keeps Ctrl-C from it, until its requests have ended. macOS has no
    // setsid.
    Stream.of("/usr/bin/setsid", "/bin/setsid")
        .filter(file -> Files.isExecutable(Path.of(file)))
        .findFirst()
        .ifPresent(words::add);
    words.addAll(List.of("/bin/sh", "-c", LAUNCH, "mesh-watchdog"));
    launch.cgroups().forEach(file -> words.add(file.toString()));
    words.add("--");
    words.addAll(launch.wrapper());
    // The manifest's variables, such as LD_PRELOAD, must take effect only inside the sandbox.
    words.addAll(List.of("env", "-i", "PATH=" + PATH));
    launch.environment().forEach((name, value) -> words.add(name + "=" + value));
    words.add("./" + launch.command().getFirst());
    words.addAll(launch.command().subList(1, launch.command().size()));
    var builder =
        new ProcessBuilder(words)
            .directory(launch.folder().toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(launch.output().toFile()));
    builder.environment().clear();
    builder.environment().put("PATH", PATH);
    forks.lock();
    try {
      return new SporeProcess(builder.start(), sandbox);
    } finally {
      forks.unlock();
    }
  }

  /** Returns the program's own ID, as the machine sees it. */
  long pid() {
    return program().pid();
  }

  /** Returns the outermost process, which is the sandbox if there is one. */
  ProcessHandle root() {
    return process.toHandle();
  }

  private ProcessHandle program() {
    return sandbox.findProgram(root()).orElse(root());
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Of a process that has ended. */
  String exitInWords() {
    int status = process.exitValue();
    return status > 128
        ? "it ended with status %d (signal %d)".formatted(status, status - 128)
        : "it ended with status " + status;
  }

  void onExit(Runnable action) {
    var _ = process.onExit().thenRun(action);
  }

  /** SIGTERM, and SIGKILL for the whole group after the grace. */
  void stop(Duration grace) throws InterruptedException {
    try {
      // Process.destroy would close the watchdog's pipe at once.
      if (process.isAlive()) {
        program().destroy();
      }
      process.waitFor(grace);
    } finally {
      process.destroyForcibly();
    }
    process.waitFor(grace);
  }
}
