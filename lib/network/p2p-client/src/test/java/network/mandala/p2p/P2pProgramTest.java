package network.mandala.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class P2pProgramTest {
  @TempDir Path home;

  @Test
  void prefersTheVariableToThePackage() throws IOException {
    var packaged = script("tools/p2p", "");
    var own = script("own", "");

    assertThat(P2pProgram.find(Map.of(), home.toString(), Path.of("/"))).isEqualTo(packaged);
    assertThat(P2pProgram.find(Map.of("MANDALA_P2P", "own"), home.toString(), home)).isEqualTo(own);
  }

  @Test
  void refusesAVariableThatNamesNoProgram() {
    assertThatIOException()
        .isThrownBy(() -> P2pProgram.find(Map.of("MANDALA_P2P", "missing"), "", home))
        .withMessage("MANDALA_P2P names missing, which is not an executable file.");
  }

  @Test
  void asksTheCheckoutAboveTheWorkingDirectory() throws IOException {
    script("services/p2p/build.sh", "echo /built/p2p");

    assertThat(P2pProgram.find(Map.of(), "", home.resolve("lib/network/protocol")))
        .isEqualTo(Path.of("/built/p2p"));
  }

  @Test
  void reportsAFailedBuild() throws IOException {
    script("services/p2p/build.sh", "exit 1");

    assertThatIOException()
        .isThrownBy(() -> P2pProgram.find(Map.of(), home.toString(), home))
        .withMessageStartingWith("Compiling p2p failed.");
  }

  @Test
  void runsNothingOfTheWorkingDirectoryForAPackageWithoutTheProgram() throws IOException {
    script("work/services/p2p/build.sh", "echo /built/p2p");

    assertThatIOException()
        .isThrownBy(() -> P2pProgram.find(Map.of(), home.toString(), home.resolve("work")))
        .withMessageContaining("set MANDALA_P2P");
  }

  private Path script(String name, String content) throws IOException {
    var file = home.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, content);
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }
}
