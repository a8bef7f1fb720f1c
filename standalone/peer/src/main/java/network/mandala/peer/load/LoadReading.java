package network.mandala.peer.load;

/**
 * The load of the machine, or of the cgroup if that has less memory left.
 *
 * @param availableBytes includes the page cache, which the kernel can free
 */
public record LoadReading(long totalBytes, long availableBytes, double cpuPercent) {
  public long usedBytes() {
    return totalBytes - availableBytes;
  }

  public double memoryPercent() {
    return totalBytes == 0 ? 0 : 100.0 * usedBytes() / totalBytes;
  }
}
