package network.mandala.mesh.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFileTest {
  @Test
  void onlyAFullFileMovesAsideAndItsWriterGoesOn(@TempDir Path folder) throws IOException {
    var file = new LogFile(folder.resolve("app.log"));

    try (var writer = new FileOutputStream(file.path().toFile(), true)) {
      for (int bytes : new int[] {(int) LogFile.MAX_BYTES, 1, 2}) {
        writer.write(new byte[bytes]);
        file.rotateIfFull();
      }
    }

    assertThat(folder.resolve("app.log.1")).hasSize(LogFile.MAX_BYTES + 1);
    assertThat(file.path()).hasSize(2);
  }
}
