package network.mandala.peer.load;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import network.mandala.llama.MemoryFiles;

/** Keeps the latest reading, so that a decision reads no files. Thread-safe. */
public final class LoadMonitor {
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
    var memory = MemoryFiles.ofThisProcess();
    return new LoadReading(memory.totalBytes(), memory.availableBytes(), cpuPercent);
  }

  private static OperatingSystemMXBean system() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  }
}
