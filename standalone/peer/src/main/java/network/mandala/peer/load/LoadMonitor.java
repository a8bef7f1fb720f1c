package network.mandala.peer.load;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;

/** Keeps the latest reading, so that a decision reads no files. Thread-safe. */
public final class LoadMonitor {
  private final MemoryFiles files = new MemoryFiles(Path.of("/"));

  /** The processor load needs an interval, so it is 0 at first. */
  private volatile LoadReading latest = read(0);

  public LoadReading latest() {
    return latest;
  }

  /** The processor load is that since the last call, and of the cgroup if it has a quota. */
  public void refresh() {
    double load = system().getCpuLoad();
    latest = read(load > 0 ? 100 * load : 0);
  }

  private LoadReading read(double cpuPercent) {
    var memory = files.read().orElseGet(LoadMonitor::unknownUse);
    return new LoadReading(memory.totalBytes(), memory.availableBytes(), cpuPercent);
  }

  /** Without /proc, all memory counts as available. */
  private static MemoryFiles.Memory unknownUse() {
    long total = system().getTotalMemorySize();
    return new MemoryFiles.Memory(total, total);
  }

  private static OperatingSystemMXBean system() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  }
}
