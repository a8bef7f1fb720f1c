package network.mandala.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Hands on each whole line of a log while another process writes it. */
final class LogFollower implements AutoCloseable {
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
  private final Path log;
  private final Consumer<String> reader;
  private long position;

  private LogFollower(Path log, Consumer<String> reader) {
    this.log = log;
    this.reader = reader;
  }

  /** Empties the log first, because it may hold an earlier run. */
  static LogFollower start(Path log, Consumer<String> reader) {
    try {
      Files.createDirectories(log.getParent());
      Files.writeString(log, "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    var follower = new LogFollower(log, reader);
    var _ = follower.timer.scheduleWithFixedDelay(follower::poll, 1, 1, TimeUnit.SECONDS);
    return follower;
  }

  synchronized void poll() {
    try (var in = Files.newInputStream(log)) {
      in.skipNBytes(position);
      var bytes = in.readAllBytes();
      int length = bytes.length;
      while (length > 0 && bytes[length - 1] != '\n') {
        length--;
      }
      position += length;
      new String(bytes, 0, length, StandardCharsets.UTF_8).lines().forEach(reader);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    timer.close();
    poll();
  }
}
