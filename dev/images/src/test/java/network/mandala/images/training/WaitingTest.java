package network.mandala.images.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class WaitingTest {
  @Test
  void aFreePortIsNoneThatLinuxGivesToOutgoingConnections() throws IOException {
    assertThat(Waiting.freePort()).isBetween(1024, 32_767);
  }
}
