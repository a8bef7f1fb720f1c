package network.mandala.p2p;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Finds the {@code p2p} binary. */
public final class P2pProgram {
  private static final String VARIABLE = "MANDALA_P2P";
  private static final String IN_PACKAGE = "tools/p2p";
  private static final String IN_CHECKOUT = "services/p2p/build.sh";
  private static final int BUILD_MINUTES = 30;

  private P2pProgram() {}

  /**
   * The file that {@code MANDALA_P2P} names, or else that of the package or checkout. A checkout
   * compiles it once, which takes minutes, and reports on standard error.
   *
   * @throws IOException if there is none; the message says what to do
   */
  public static Path find() throws IOException {
    return find(
        System.getenv(), System.getProperty("mandala.home", ""), Path.of("").toAbsolutePath());
  }

  /**
   * @param home the package or checkout; if empty, a checkout is looked for above the working
   *     directory
   */
  static Path find(Map<String, String> environment, String home, Path workingDirectory)
      throws IOException {
    var named = environment.getOrDefault(VARIABLE, "");
    if (!named.isEmpty()) {
      var file = workingDirectory.resolve(named);
      if (!isProgram(file)) {
        throw new IOException(VARIABLE + " names " + named + ", which is not an executable file.");
      }
      return file;
    }
    var root = home.isEmpty() ? checkoutAbove(workingDirectory) : Path.of(home);
    if (!home.isEmpty() && isProgram(root.resolve(IN_PACKAGE))) {
      return root.resolve(IN_PACKAGE);
    }
    if (!Files.isRegularFile(root.resolve(IN_CHECKOUT))) {
      throw new IOException(
          "The network needs the program p2p, which this installation lacks. Install a Linux or macOS package"
              + " of Mandala, or run \"go build\" in the folder services/p2p of its source and set "
              + VARIABLE
              + " to the result.");
    }
    return build(root.resolve(IN_CHECKOUT));
  }

  private static boolean isProgram(Path file) {
    return Files.isRegularFile(file) && Files.isExecutable(file);
  }

  private static Path checkoutAbove(Path start) {
    for (var folder = start; folder != null; folder = folder.getParent()) {
      if (Files.isRegularFile(folder.resolve(IN_CHECKOUT))) {
        return folder;
      }
    }
    return start;
  }

  private static Path build(Path script) throws IOException {
    var process =
        new ProcessBuilder("bash", script.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (var out = process.inputReader(StandardCharsets.UTF_8)) {
      if (!process.waitFor(BUILD_MINUTES, TimeUnit.MINUTES) || process.exitValue() != 0) {
        throw new IOException("Compiling p2p failed. Run " + script + " to see why.");
      }
      return Path.of(out.readLine());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("Compiling p2p was interrupted.");
    } finally {
      process.destroy();
    }
  }
}
