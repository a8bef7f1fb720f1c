package network.mandala.p2p;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import network.mandala.text.PlainText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The running program. It exits when its standard input closes, so also when this JVM dies. */
final class ChildProcess {
  private static final Logger LOG = LoggerFactory.getLogger(ChildProcess.class);
  private static final int START_SECONDS = 30;
  private static final Duration STOP = Duration.ofSeconds(5);

  /** The whole path of a socket has about 100 bytes at most. */
  private static final int MAX_FOLDER_BYTES = 64;

  private final Process process;
  private final Thread logger;
  private volatile String lastError = "";

  private ChildProcess(Process process) {
    this.process = process;
    this.logger = Thread.ofPlatform().daemon().name("p2p-log").unstarted(this::log);
  }

  /** A process and the connection to it. */
  record Started(ChildProcess child, SocketChannel socket) {}

  static Started start(Path program) throws IOException {
    var folder = Files.createTempDirectory(temporaryFolder(), "p2p-"); // only for its owner
    var socket = folder.resolve("socket");
    try {
      var child =
          new ChildProcess(new ProcessBuilder(program.toString(), socket.toString()).start());
      child.logger.start();
      try {
        child.awaitReady();
        return new Started(child, SocketChannel.open(UnixDomainSocketAddress.of(socket)));
      } catch (IOException e) {
        child.stop();
        throw e;
      }
    } finally {
      Files.deleteIfExists(socket);
      Files.delete(folder);
    }
  }

  private static Path temporaryFolder() {
    var folder = System.getProperty("java.io.tmpdir");
    return Path.of(
        folder.getBytes(StandardCharsets.UTF_8).length <= MAX_FOLDER_BYTES ? folder : "/tmp");
  }

  private void awaitReady() throws IOException {
    var ready = new CompletableFuture<Void>().orTimeout(START_SECONDS, TimeUnit.SECONDS);
    var _ = ready.exceptionally(_ -> kill());
    var line = process.inputReader(StandardCharsets.UTF_8).readLine();
    ready.complete(null);
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("Starting p2p was interrupted.");
    }
    if (!"ready".equals(line)) {
      throw new IOException("p2p did not start: " + stop());
    }
  }

  private Void kill() {
    process.toHandle().destroyForcibly();
    return null;
  }

  /** Ends it unless it has ended, and tells how it did. */
  String stop() {
    // Also an interrupted caller waits, so that the port is free afterward.
    boolean interrupted = Thread.interrupted();
    try {
      process.getOutputStream().close();
      if (!process.waitFor(STOP)) {
        kill();
        process.waitFor(STOP);
      }
      logger.join(STOP);
    } catch (IOException _) {
      kill();
    } catch (InterruptedException _) {
      kill();
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    var status =
        process.isAlive() ? "it was killed" : "it exited with status " + process.exitValue();
    return lastError.isEmpty() ? status : status + " (" + lastError + ")";
  }

  private void log() {
    try (var lines = process.errorReader(StandardCharsets.UTF_8)) {
      for (var line = lines.readLine(); line != null; line = lines.readLine()) {
        lastError = PlainText.excerpt(line);
        LOG.warn("p2p: {}", lastError);
      }
    } catch (IOException _) {
      // It has ended.
    }
  }
}
