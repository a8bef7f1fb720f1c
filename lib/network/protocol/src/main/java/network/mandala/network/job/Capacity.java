package network.mandala.network.job;

import java.util.List;

/**
 * What a provider can do right now.
 *
 * @param models those that are loaded and can be used by anyone
 * @param queueSize its unfinished jobs
 * @param maxContextLength in tokens; the largest of its models
 */
public record Capacity(
    List<String> models,
    int queueCapacity,
    int queueSize,
    boolean accepting,
    int maxContextLength,
    List<Gpu> gpus,
    Load load) {

  /**
   * @param memoryGb 0 if unknown
   */
  public record Gpu(String name, String vendor, double memoryGb) {}

  /** Of the machine or container. */
  public record Load(long memoryUsedBytes, long memoryTotalBytes, double cpuPercent) {
    public double memoryPercent() {
      return memoryTotalBytes == 0 ? 0 : 100.0 * memoryUsedBytes / memoryTotalBytes;
    }
  }

  public Capacity {
    models = List.copyOf(models);
    gpus = List.copyOf(gpus);
  }
}
