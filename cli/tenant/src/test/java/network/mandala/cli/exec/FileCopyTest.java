package network.mandala.cli.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileCopyTest {
  @ParameterizedTest
  @ValueSource(strings = {"../outside", "link/outside"})
  void aDownloadWritesNothingOutsideItsTarget(String name, @TempDir Path folder)
      throws IOException {
    var target = Files.createDirectory(folder.resolve("target")).toRealPath();
    Files.createSymbolicLink(target.resolve("link"), folder);
    var bytes = new ByteArrayOutputStream();
    try (var tar = new TarArchiveOutputStream(bytes)) {
      tar.putArchiveEntry(new TarArchiveEntry(name));
      tar.closeArchiveEntry();
    }

    assertThatThrownBy(
            () ->
                new FileCopy(null, null)
                    .unpack(new ByteArrayInputStream(bytes.toByteArray()), target))
        .hasMessageContaining("outside of the target");
    assertThat(folder.resolve("outside")).doesNotExist();
  }
}
