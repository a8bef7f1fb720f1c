package network.mandala.peer.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryCleanupTest {
  @ParameterizedTest
  @CsvSource({
    "IDLE, 800, IDLE, 0",
    "IDLE, 801, RUNNING, 101",
    "RUNNING, 750, RUNNING, 50",
    "RUNNING, 600, RUNNING, 0",
    "RUNNING, 599, IDLE, 0"
  })
  void startsAbove80PercentAimsAt70AndStopsBelow60(
      MemoryCleanup before, long usedBytes, MemoryCleanup after, long bytesToFree) {
    var load = new LoadReading(1000, 1000 - usedBytes, 0);

    assertThat(before.next(load)).isEqualTo(after);
    assertThat(after.bytesToFree(load)).isEqualTo(bytesToFree);
  }
}
