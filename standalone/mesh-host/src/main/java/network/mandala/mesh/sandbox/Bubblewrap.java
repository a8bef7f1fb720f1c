package network.mandala.mesh.sandbox;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.terminal.file.FileModes;

/**
 * Gives each instance its own files and processes. It shares the machine's network.
 *
 * <p>The sandbox's first process stays in the process group of the caller, and killing that group
 * ends everything inside. Bubblewrap's own --die-with-parent would follow the thread that started
 * it, which the JVM ends when it is idle.
 */
final class Bubblewrap implements Sandbox {
  /** The user of spores in a cluster, and here when the mesh is root. */
  private static final int USER = 65532;

  private static final int FIRST_UNPRIVILEGED_PORT = 1024;
  private static final Duration MAX_TRIAL = Duration.ofSeconds(60);
  private static final String TMP = "/tmp";

  private final Path bwrap;
  private final List<Path> system;
  private final List<Path> hidden;
  private final boolean isRoot;

  Bubblewrap(Path bwrap, List<Path> system, List<Path> hidden, boolean isRoot) {
    this.bwrap = bwrap;
    this.system = system;
    this.hidden = hidden;
    this.isRoot = isRoot;
  }

  /**
   * @throws IOException saying why no sandbox starts here, and what to do
   */
  static Bubblewrap open(List<Path> hidden) throws IOException, InterruptedException {
    if (!System.getProperty("os.name").equals("Linux")) {
      throw new IOException("bubblewrap exists only on Linux");
    }
    boolean isRoot = hasStatus(ProcessHandle.current(), "Uid:\t0\t.*");
    var sandbox = new Bubblewrap(locate(), Mounts.loadSystem(Path.of("/etc")), hidden, isRoot);
    sandbox.tryOut();
    return sandbox;
  }

  static Path locate() throws IOException {
    return Stream.of(System.getenv().getOrDefault("PATH", "/usr/bin").split(":"))
        .map(folder -> Path.of(folder, "bwrap"))
        .filter(file -> file.isAbsolute() && Files.isExecutable(file))
        .findFirst()
        .orElseThrow(() -> new IOException("bwrap is not on PATH. Install the package bubblewrap"));
  }

  private void tryOut() throws IOException, InterruptedException {
    var options = new Mounts(system, hidden, List.of()).options();
    var words = new ArrayList<>(wrapper(options, FIRST_UNPRIVILEGED_PORT));
    words.add("true");
    var builder = new ProcessBuilder(words).redirectErrorStream(true);
    builder.environment().clear();
    var process = builder.start();
    try {
      if (!process.waitFor(MAX_TRIAL)) {
        throw new IOException("bubblewrap did not start a sandbox in 60 s");
      }
      if (process.exitValue() != 0) {
        throw new IOException(
            ("bubblewrap failed (%s). It needs version 0.5 and permission to create namespaces, which"
                    + " containers and Ubuntu 24.04 withhold: see"
                    + " docs/reference/mesh.md#when-bubblewrap-does-not-work")
                .formatted(process.inputReader().readAllAsString().strip()));
      }
    } finally {
      process.destroyForcibly();
    }
  }

  @Override
  public boolean isolates() {
    return true;
  }

  @Override
  public Prepared prepare(Spec spec) throws IOException {
    var app = spec.program().getParent();
    var tmp = Files.createDirectory(spec.folder().resolve("tmp"));
    var paths = spec.files().paths().stream().map(Path::of).toList();
    var mounts = new Mounts(system, hidden, paths);
    mounts.add("--bind", app, Path.of(APP));
    mounts.add("--bind", tmp, Path.of(TMP));
    // Runtimes size their heaps and thread pools by their cgroup.
    spec.cgroups().forEach(cgroup -> mounts.add("--ro-bind", cgroup, cgroup));
    for (var path : paths) {
      var file = Files.createTempFile(spec.folder(), "file", null);
      FileModes.set(Files.write(file, spec.files().content(path.toString())), "r--r--r--");
      mounts.add("--ro-bind", file, path);
    }
    if (isRoot) {
      // Bubblewrap enters the folder after it has dropped root's right to enter any.
      FileModes.set(app, "rwxr-xr-x");
      // Opening /dev/stdout by name needs access to the file behind it.
      new FileOutputStream(spec.output().toFile(), true).close();
      for (var owned : List.of(app, spec.program(), tmp, spec.output())) {
        Files.setAttribute(owned, "unix:uid", USER);
      }
    }
    var options = new ArrayList<>(mounts.options());
    options.addAll(List.of("--chdir", APP));
    if (spec.isReadOnly()) {
      options.addAll(List.of("--remount-ro", APP));
    }
    return new Prepared(wrapper(options, spec.port()), spec.isReadOnly() ? TMP : APP);
  }

  private List<String> wrapper(List<String> options, int port) {
    var words = new ArrayList<>(List.of(bwrap.toString()));
    words.addAll(split("--unshare-pid --unshare-ipc --proc /proc --dev /dev"));
    words.addAll(split("--perms 1777 --tmpfs /dev/shm"));
    words.addAll(options);
    words.addAll(split("--remount-ro /"));
    words.addAll(isRoot ? leaveRoot(port) : List.of("--"));
    // In a session of its own, the program reaches neither a terminal nor the caller's group.
    words.add("setsid");
    return words;
  }

  /**
   * Even without capabilities, and under another name in a user namespace, root owns the kernel's
   * settings in /proc. So the program really becomes another user.
   */
  private static List<String> leaveRoot(int port) {
    boolean isLow = port < FIRST_UNPRIVILEGED_PORT;
    var kept = isLow ? "-all,+net_bind_service" : "-all";
    return split(
        "--cap-drop ALL --cap-add CAP_SETUID --cap-add CAP_SETGID"
            + (isLow ? " --cap-add CAP_NET_BIND_SERVICE" : "")
            + " -- setpriv --reuid=%1$s --regid=%1$s --clear-groups --inh-caps=%2$s --ambient-caps=%2$s"
                .formatted(USER, kept));
  }

  private static List<String> split(String words) {
    return List.of(words.split(" "));
  }

  /**
   * Bubblewrap passes no signal on. Its child is process 1 of the sandbox, and the program is 2.
   */
  @Override
  public Optional<ProcessHandle> findProgram(ProcessHandle wrapper) {
    return wrapper
        .children()
        .flatMap(ProcessHandle::children)
        .filter(Bubblewrap::isSecondProcess)
        .findFirst();
  }

  private static boolean isSecondProcess(ProcessHandle process) {
    try {
      return hasStatus(process, "NSpid:.*\t2");
    } catch (IOException _) {
      return false;
    }
  }

  private static boolean hasStatus(ProcessHandle process, String line) throws IOException {
    var file = Path.of("/proc/" + process.pid() + "/status");
    return Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
        .anyMatch(it -> it.matches(line));
  }
}
