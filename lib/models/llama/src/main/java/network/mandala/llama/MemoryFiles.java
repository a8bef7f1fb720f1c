package network.mandala.llama;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Reads memory from /proc and from cgroups of both versions. Java's own figure of free memory
 * counts the page cache as used, so it is near zero on any machine that has run for a while.
 */
public record MemoryFiles(Path root) {
  public record Memory(long totalBytes, long availableBytes) {}

  private record Layout(String mount, String limit, String usage, String statPrefix) {}

  private static final Layout V1 =
      new Layout(
          "sys/fs/cgroup/memory", "memory.limit_in_bytes", "memory.usage_in_bytes", "total_");
  private static final Layout V2 = new Layout("sys/fs/cgroup", "memory.max", "memory.current", "");

  /** Without /proc, all memory counts as available. */
  public static Memory ofThisProcess() {
    return new MemoryFiles(Path.of("/")).read().orElseGet(MemoryFiles::unknownUse);
  }

  private static Memory unknownUse() {
    long total =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    return new Memory(total, total);
  }

  /** Of the machine or the enclosing cgroup with the least left. Empty without /proc. */
  Optional<Memory> read() {
    var info = lines(root.resolve("proc/meminfo"));
    long total = 1024 * field(info, "MemTotal:");
    if (total == 0) {
      return Optional.empty();
    }
    var all = new ArrayList<>(List.of(new Memory(total, 1024 * field(info, "MemAvailable:"))));
    for (var line : lines(root.resolve("proc/self/cgroup"))) {
      var parts = line.split(":", 3);
      if (parts.length == 3 && (parts[1].isEmpty() || parts[1].equals("memory"))) {
        var layout = parts[1].isEmpty() ? V2 : V1;
        var mount = root.resolve(layout.mount());
        for (var group = Path.of(mount + parts[2]).normalize();
            group.startsWith(mount);
            group = group.getParent()) {
          ofGroup(group, layout, total).ifPresent(all::add);
        }
      }
    }
    return all.stream().min(Comparator.comparingLong(Memory::availableBytes));
  }

  /** Empty unless its limit is below the machine's memory. */
  private static Optional<Memory> ofGroup(Path group, Layout layout, long machineBytes) {
    long limit = field(lines(group.resolve(layout.limit())), "");
    if (limit == 0 || limit >= machineBytes) {
      return Optional.empty();
    }
    var stat = lines(group.resolve("memory.stat"));
    long cache =
        field(stat, layout.statPrefix() + "active_file ")
            + field(stat, layout.statPrefix() + "inactive_file ");
    long used = field(lines(group.resolve(layout.usage())), "") - cache;
    return Optional.of(new Memory(limit, Math.clamp(limit - used, 0, limit)));
  }

  /** The number after a prefix; 0 if there is none. */
  private static long field(List<String> lines, String prefix) {
    for (var line : lines) {
      if (line.startsWith(prefix)) {
        try {
          return Long.parseLong(line.substring(prefix.length()).strip().split(" ", 2)[0]);
        } catch (NumberFormatException e) {
          return 0;
        }
      }
    }
    return 0;
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      return List.of();
    }
  }
}
