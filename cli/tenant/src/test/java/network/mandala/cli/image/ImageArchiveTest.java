package network.mandala.cli.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImageArchiveTest {
  @Test
  void aMissingFileIsNamed(@TempDir Path folder) {
    var file = folder.resolve("image.tar");

    assertThatThrownBy(() -> ImageArchive.open(file)).hasMessage("there is no file " + file);
  }

  @ParameterizedTest
  @ValueSource(strings = {"index.json", "./index.json"})
  void entriesAreFoundWithOrWithoutALeadingDot(String entry, @TempDir Path folder)
      throws IOException {
    var file = folder.resolve("image.tar");
    writeIndex(entry, Files.newOutputStream(file));

    try (var image = ImageArchive.open(file)) {
      assertThat(image.name()).isEqualTo("runtime:1");
    }
  }

  @ParameterizedTest
  @CsvSource({"gz, gzip", "bzip2, bzip2"})
  void aCompressedFileIsRefusedWithItsFormat(String format, String program, @TempDir Path folder)
      throws IOException {
    var file = folder.resolve("image.tar");
    writeIndex(
        "index.json",
        new CompressorStreamFactory()
            .createCompressorOutputStream(format, Files.newOutputStream(file)));

    assertThatThrownBy(() -> ImageArchive.open(file))
        .hasMessage(
            "%s is compressed with %s: decompress it, and push the tar file", file, program);
  }

  private static void writeIndex(String name, OutputStream out) throws IOException {
    var index =
        """
        {"manifests": [{"annotations": {"io.containerd.image.name": "example.com/runtime:1"}}]}
        """
            .getBytes(StandardCharsets.UTF_8);
    try (var tar = new TarArchiveOutputStream(out)) {
      var entry = new TarArchiveEntry(name);
      entry.setSize(index.length);
      tar.putArchiveEntry(entry);
      tar.write(index);
      tar.closeArchiveEntry();
    }
  }
}
