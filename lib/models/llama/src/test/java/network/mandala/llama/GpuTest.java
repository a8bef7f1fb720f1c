package network.mandala.llama;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GpuTest {
  private static final long MIB = 1 << 20;

  @Test
  void areReadFromTheListOfLlamaServer() {
    var list =
        """
        ggml_vulkan: Found 2 Vulkan devices:
        Available devices:
          Vulkan0: NVIDIA H200 (143771 MiB, 143000 MiB free)
          Vulkan1: AMD Radeon 780M Graphics (RADV PHOENIX) (29696 MiB, 28598 MiB free)
          BLAS: Accelerate (0 MiB, 0 MiB free)
        """;

    assertThat(Gpu.parse(list.lines()))
        .containsExactly(
            new Gpu("Vulkan0", "NVIDIA H200", 143_771 * MIB, 143_000 * MIB),
            new Gpu(
                "Vulkan1", "AMD Radeon 780M Graphics (RADV PHOENIX)", 29_696 * MIB, 28_598 * MIB));
    assertThat(Gpu.parse(list.lines())).map(Gpu::vendor).containsExactly("nvidia", "amd");
    assertThat(Gpu.parse("Available devices:\n  (none)\n".lines())).isEmpty();
  }
}
