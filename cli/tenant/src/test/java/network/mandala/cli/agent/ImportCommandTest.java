package network.mandala.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mandala.cli.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportCommandTest {
  @Test
  void withoutATerminalAReplacementNeedsYes(@TempDir Path folder) throws IOException {
    var file = Files.createFile(folder.resolve("shop.tar.age"));

    var run = CommandRun.of("demo", "agent import --replace --name store", file.toString());

    assertThat(run.failed()).contains("all data of store", "--yes");
  }
}
