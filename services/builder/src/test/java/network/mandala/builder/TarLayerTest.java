package network.mandala.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TarLayerTest {
  @TempDir Path temporary;

  @Test
  void aFileWithTwoNamesIsWrittenOnce() throws IOException {
    Path folder = Files.createDirectory(temporary.resolve("bin"));
    Files.write(folder.resolve("boat"), new byte[1000]);
    Files.createLink(folder.resolve("ferry"), folder.resolve("boat"));
    Files.write(folder.resolve("other"), new byte[1000]);

    var layer =
        TarLayer.write(
            temporary.resolve("layer"),
            List.of(new TarLayer.Part(folder, "/deps/bin", Set.of())),
            List.of());

    assertThat(entries(layer.file()))
        .containsExactly(
            "deps/ 0",
            "deps/bin/ 0",
            "deps/bin/boat 1000",
            "deps/bin/ferry = deps/bin/boat",
            "deps/bin/other 1000");
    assertThat(layer.bytes()).isEqualTo(2000);
  }

  private static List<String> entries(Path layer) throws IOException {
    var entries = new ArrayList<String>();
    try (var tar = new TarArchiveInputStream(new GZIPInputStream(Files.newInputStream(layer)))) {
      for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        entries.add(
            entry.getName()
                + (entry.isLink() ? " = " + entry.getLinkName() : " " + entry.getSize()));
      }
    }
    return entries;
  }
}
