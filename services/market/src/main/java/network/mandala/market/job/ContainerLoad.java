package network.mandala.market.job;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import network.mandala.network.job.Capacity;

/** The memory and CPU of the market's own container, which the JDK reads from its cgroup. */
final class ContainerLoad {

  private ContainerLoad() {}

  static Capacity.Load read() {
    var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    long total = system.getTotalMemorySize();
    return new Capacity.Load(
        total - system.getFreeMemorySize(), total, 100 * Math.max(0, system.getCpuLoad()));
  }
}
