package network.mandala.scheduler.job;

import java.util.Optional;

/**
 * What a Runner has, or what a job needs at least.
 *
 * @param gpuVendor empty if there is no GPU, or if any will do
 */
public record Hardware(String gpuVendor, double gpuMemoryGib, double memoryGib) {
  /** What is missing, as the end of a sentence about the Runner. */
  Optional<String> shortfall(Hardware needed) {
    if (!needed.gpuVendor.isEmpty() && !needed.gpuVendor.equals(gpuVendor)) {
      return Optional.of("has no %s GPU".formatted(needed.gpuVendor));
    }
    if (gpuMemoryGib < needed.gpuMemoryGib) {
      return Optional.of(
          "is not known to have %s GiB of GPU memory".formatted(needed.gpuMemoryGib));
    }
    return memoryGib < needed.memoryGib
        ? Optional.of("has less than %s GiB of memory".formatted(needed.memoryGib))
        : Optional.empty();
  }
}
