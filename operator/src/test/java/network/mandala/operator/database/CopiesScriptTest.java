package network.mandala.operator.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopiesScriptTest {
  @Test
  void rotationSparesTheNewBackupWhenTheClockWentBack(@TempDir Path folder) throws Exception {
    for (var name : List.of("29980101T000000Z", "29990101T000000Z", ".part-other", "notes")) {
      Files.createFile(folder.resolve(name));
    }
    var script =
        Files.readString(Path.of("src/main/resources/network/mandala/operator/database/copies.sh"))
            .replace("/backups", ".")
            .replace("/dev/termination-log", "/dev/null");

    var shell =
        new ProcessBuilder(
                "sh", "-c", "HOSTNAME=a COPIES_KEPT=2\n" + script + "echo rows >$part; keep $part")
            .directory(folder.toFile())
            .start();
    var made = shell.inputReader().readAllAsString().replace("made", "").strip();

    assertThat(shell.waitFor()).isZero();
    assertThat(folder.toFile().list())
        .containsExactlyInAnyOrder(made, "29990101T000000Z", ".part-other", "notes");
  }
}
