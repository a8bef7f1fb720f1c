package network.mandala.llama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import network.mandala.model.ModelFile;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
  private static final long GIB = 1L << 30;

  /** Such as Qwen3 0.6B: a gibibyte of cache for some ten thousand tokens. */
  private static final ModelFile MODEL =
      new ModelFile("qwen3", 600_000_000, "Q8_0", 40_960, false, 114_688, GIB * 6 / 10);

  @Test
  void givesEachCallerAsMuchContextAsFits() {
    assertThat(MemoryBudget.ofPod(32 * GIB).contextWindow(MODEL, 4)).isEqualTo(40_960);
    assertThat(MemoryBudget.ofPod(8 * GIB).contextWindow(MODEL, 4)).isEqualTo(10_240);
    assertThat(MemoryBudget.ofPod(GIB).contextWindow(MODEL, 4)).isEqualTo(2_560);
  }

  @Test
  void refusesAModelThatIsLargerThanTheMemory() {
    assertThatThrownBy(() -> MemoryBudget.ofPod(GIB / 2).require(MODEL))
        .hasMessageContaining("815 MiB")
        .hasMessageContaining("512 MiB");
  }

  @Test
  void countsMemoryThatAnAppleGpuSharesOnce() {
    var apple = List.of(new Gpu("MTL0", "Apple M2", 10 * GIB, 10 * GIB));
    var card = List.of(new Gpu("Vulkan0", "GeForce", 10 * GIB, 10 * GIB));

    assertThat(MemoryBudget.ofMachine(10 * GIB, apple).bytes()).isEqualTo(10 * GIB);
    assertThat(MemoryBudget.ofMachine(2 * GIB, apple).bytes()).isEqualTo(9 * GIB);
    assertThat(MemoryBudget.ofMachine(10 * GIB, card).bytes()).isEqualTo(19 * GIB);
  }

  @Test
  void ofGpusIsWhatIsFreeOnAllOfThem() {
    var gpu = new Gpu("Vulkan0", "small", 2 * GIB, GIB * 3 / 2);

    assertThat(MemoryBudget.of(List.of(gpu, gpu)).contextWindow(MODEL, 1)).isEqualTo(2_560);
    assertThatThrownBy(() -> MemoryBudget.of(List.of(gpu)).require(MODEL))
        .hasMessageContaining("its GPUs have 512 MiB");
  }
}
