package network.mandala.llama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LlamaLocatorTest {
  @TempDir Path folder;

  @Test
  void theOptionComesFirstThenThePathThenTheCheckout() throws IOException {
    var locator =
        new LlamaLocator(
            Map.of("PATH", folder.resolve("bin").toString()), folder, "--llama-server");
    assertThatThrownBy(() -> locator.locate(null))
        .hasMessageContainingAll("there is no llama-server", "Install llama.cpp");
    assertThatThrownBy(() -> locator.locate(folder)).hasMessageContaining("is no program");

    var script = program("cluster/llama-server.sh");
    assertThat(locator.locate(null)).isEqualTo(script);
    var installed = program("bin/llama-server");
    assertThat(locator.locate(null)).isEqualTo(installed);
    assertThat(locator.locate(script)).isEqualTo(script);
  }

  @Test
  void aProgramIsNamedWithoutFoldersThatASandboxLacks() throws IOException {
    var installed = program("bin/llama-server");
    var detour = Files.createDirectory(folder.resolve("node")).resolve("../bin");
    var locator = new LlamaLocator(Map.of("PATH", detour.toString()), null, "--llama-server");

    assertThat(locator.locate(null)).isEqualTo(installed);
    assertThat(locator.locate(detour.resolve("llama-server"))).isEqualTo(installed);
  }

  @Test
  void twoDotsAfterALinkLeadToTheParentOfItsTarget() throws IOException {
    program("bin/llama-server");
    var meant = program("opt/bin/llama-server");
    var target = Files.createDirectory(folder.resolve("opt/lib"));
    var detour = Files.createSymbolicLink(folder.resolve("link"), target).resolve("../bin");
    var locator = new LlamaLocator(Map.of("PATH", detour.toString()), null, "--llama-server");

    assertThat(locator.locate(null)).isEqualTo(meant.toRealPath());
    assertThat(locator.locate(detour.resolve("llama-server"))).isEqualTo(meant.toRealPath());
  }

  private Path program(String name) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    var file = Files.createFile(folder.resolve(name));
    assertThat(file.toFile().setExecutable(true)).isTrue();
    return file;
  }
}
