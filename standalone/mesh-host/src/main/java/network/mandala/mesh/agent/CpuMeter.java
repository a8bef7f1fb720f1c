package network.mandala.mesh.agent;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Reads the CPU use of a process with its descendants, and needs no cgroup. Not thread-safe. */
final class CpuMeter {
  /** Linux reports times in hundredths of a second, whatever its timer frequency. */
  private static final long TICK_MILLIS = 10;

  /** Without limits, an instance can use far more than it was granted. */
  private static final int MAX_PERCENT = 9_999;

  private final ProcessHandle root;
  private final long cpuMilli;
  private final Duration interval;
  private long readAtNanos = System.nanoTime();
  private long usedMillis;
  private OptionalInt percent = OptionalInt.empty();

  CpuMeter(ProcessHandle root, long cpuMilli, Duration interval) {
    this.root = root;
    this.cpuMilli = cpuMilli;
    this.interval = interval;
    this.usedMillis = loadUsedMillis();
  }

  /** Returns the use during the last whole interval, in percent of the granted CPU. */
  OptionalInt update() {
    long now = System.nanoTime();
    var passed = Duration.ofNanos(now - readAtNanos);
    if (passed.compareTo(interval) >= 0) {
      long used = loadUsedMillis();
      long share = (used - usedMillis) * 1000 * 100 / (passed.toMillis() * cpuMilli);
      percent = OptionalInt.of(Math.clamp(share, 0, MAX_PERCENT));
      usedMillis = used;
      readAtNanos = now;
    }
    return percent;
  }

  private long loadUsedMillis() {
    return Stream.concat(Stream.of(root), root.descendants()).mapToLong(CpuMeter::usedBy).sum();
  }

  /** The JDK's figure, which macOS has too, leaves out the children that have ended. */
  private static long usedBy(ProcessHandle process) {
    try {
      var stat = Path.of("/proc/" + process.pid() + "/stat");
      return parseMillis(Files.readString(stat, StandardCharsets.ISO_8859_1));
    } catch (IOException _) {
      return process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
    }
  }

  /** Adds utime, stime, cutime and cstime. The name before them may contain any character. */
  static long parseMillis(String stat) {
    var fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ");
    return Arrays.stream(fields).skip(11).limit(4).mapToLong(Long::parseLong).sum() * TICK_MILLIS;
  }
}
