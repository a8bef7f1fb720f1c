package network.mandala.peer.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AcknowledgmentFileTest {
  @Test
  void onlyTheLastTwoFilesAreKept(@TempDir Path folder) throws IOException {
    for (int number = 1; number <= 5; number++) {
      new AcknowledgmentFile(folder.resolve("owed"), 8).append("[" + number + "]");
    }

    assertThat(folder.toFile().list()).containsOnly("owed", "owed.1");
    assertThat(folder.resolve("owed.1")).hasContent("[3]\n[4]");
    assertThat(folder.resolve("owed")).hasContent("[5]");
  }
}
