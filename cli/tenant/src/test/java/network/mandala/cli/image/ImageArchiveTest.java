package network.mandala.cli.image;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageArchiveTest {
  @Test
  void aMissingFileIsNamed(@TempDir Path folder) {
    var file = folder.resolve("image.tar");

    assertThatThrownBy(() -> ImageArchive.open(file)).hasMessage("there is no file " + file);
  }
}
