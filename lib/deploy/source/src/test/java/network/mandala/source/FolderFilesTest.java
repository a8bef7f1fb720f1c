package network.mandala.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FolderFilesTest {
  @ParameterizedTest
  @CsvSource({"index.js, 1", "package-lock.json, 16", "yarn.lock, 16", "pnpm-lock.yaml, 16"})
  void aFileIsReadUpToItsLimit(String name, int limitMib, @TempDir Path folder) throws IOException {
    var largest = "x".repeat(limitMib << 20);

    Files.writeString(folder.resolve(name), largest);
    assertThat(FolderFiles.in(folder).text(name).map(String::length)).contains(largest.length());

    Files.writeString(folder.resolve(name), largest + "x");
    assertThat(FolderFiles.in(folder).text(name).map(String::length)).isEmpty();
  }
}
