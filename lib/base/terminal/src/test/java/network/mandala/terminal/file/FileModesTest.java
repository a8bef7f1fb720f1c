package network.mandala.terminal.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileModesTest {
  private static final byte[] KEY = {1, 2, 3};

  @TempDir Path folder;

  @Test
  void aKeyIsPrivateUntilItsModeIsChanged() throws IOException {
    var key = folder.resolve("key");
    FileModes.createPrivate(key, KEY);
    FileModes.requirePrivate(key);

    FileModes.set(key, "rw-r-----");

    assertThatThrownBy(() -> FileModes.requirePrivate(key)).hasMessageContaining("chmod 600");
    assertThatThrownBy(() -> FileModes.createPrivate(key, KEY))
        .isInstanceOf(FileAlreadyExistsException.class);
  }

  /** A zip file system has no modes, like that of Windows. */
  @Test
  void aKeyIsWrittenAndReadWhereThereAreNoModes() throws IOException {
    try (var zip = FileSystems.newFileSystem(folder.resolve("a.zip"), Map.of("create", "true"))) {
      var key = zip.getPath("/config/key");

      FileModes.createPrivateFolders(key.getParent());
      FileModes.createPrivate(key, KEY);
      FileModes.set(key, "rw-------");
      FileModes.requirePrivate(key);

      assertThat(Files.readAllBytes(key)).isEqualTo(KEY);
    }
  }
}
