package network.mandala.network.interop;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;

/** Installs {@code src/test/clients} once for each lock file; later runs need no registry. */
final class JsPackages {
  private static final String SOURCES = "lib/network/protocol/src/test/clients";
  private static final String LOCK_FILE = "package-lock.json";
  private static final int INSTALL_MINUTES = 5;

  private JsPackages() {}

  /** The folder in which the programs run. Other modules' tests may ask at the same time. */
  static synchronized Path install() throws IOException {
    var root = Path.of("").toAbsolutePath();
    while (!Files.isDirectory(root.resolve(SOURCES))) {
      root = root.getParent();
    }
    var sources = root.resolve(SOURCES);
    var installed = Files.createDirectories(root.resolve("lib/network/protocol/target/clients"));
    try (var channel =
            FileChannel.open(
                installed.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        var _ = channel.lock();
        var files = Files.list(sources)) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        var copy = installed.resolve(file.getFileName());
        if (differs(copy, file)) {
          Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
        }
      }
      var done = installed.resolve("node_modules/.mandala-lock.json");
      if (differs(done, sources.resolve(LOCK_FILE))) {
        npm(installed);
        Files.copy(sources.resolve(LOCK_FILE), done, StandardCopyOption.REPLACE_EXISTING);
      }
    }
    return installed;
  }

  private static boolean differs(Path copy, Path original) throws IOException {
    return !Files.exists(copy) || Files.mismatch(copy, original) >= 0;
  }

  private static void npm(Path folder) throws IOException {
    var log = folder.resolve("npm.log");
    Process npm;
    try {
      npm =
          new ProcessBuilder(
                  "npm", "ci", "--prefer-offline", "--no-audit", "--no-fund", "--ignore-scripts")
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
    } catch (IOException _) {
      npm = abort("there is no npm on this machine");
    }
    try {
      if (npm.onExit().orTimeout(INSTALL_MINUTES, TimeUnit.MINUTES).join().exitValue() != 0) {
        throw new IOException("npm ci failed: " + Files.readString(log));
      }
    } finally {
      npm.destroy();
    }
  }
}
