package network.mandala.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mandala.cli.CommandRun;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.ProgramChoice;
import network.mandala.tenant.service.folder.SourceFolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceFolderTest {
  @Test
  void anAgidentityIsPlannedAsTheBuilderStartsIt() throws IOException {
    Files.writeString(
        folder.resolve("package.json"), "{\"scripts\": {\"build\": \"sh build.sh\"}}");
    Files.writeString(folder.resolve("start.js"), "require('http').createServer().listen(3000)");
    Files.writeString(
        folder.resolve("agent-manifest.json"),
        "{\"schema\": \"mandala-agent\", \"agent\": {\"type\": \"agidentity\"}}");

    assertThat(CommandRun.of("", "agent plan", folder.toString()).ok())
        .contains("node dist/start.js");
  }

  @Test
  void aFileWithVariablesIsNotSent(@TempDir Path parent) throws IOException {
    var folder = Files.createDirectories(parent.resolve("shop"));
    var files =
        List.of(folder.resolve("config/shop.env"), parent.resolve("other.env"), Path.of("x.env"));

    assertThat(SourceFolder.of(folder).without(files).without()).containsExactly("config/shop.env");
  }

  @TempDir private Path folder;

  @Test
  void whatCannotRunIsRefusedInTheWordsOfTheCommandLine() throws IOException {
    Files.createFile(folder.resolve("README.md"));

    assertThatThrownBy(() -> SourceFolder.of(folder).plan(ProgramChoice.NONE))
        .isInstanceOf(TenantError.class)
        .hasMessageContainingAll("README.md", "--runtime", "--command");
  }

  @Test
  void aFolderOfTheSourceThatIsNotThereIsNamed() {
    var choice = new ProgramChoice(null, null, "apps/web", null, null, null, null);

    assertThatThrownBy(() -> SourceFolder.of(folder).plan(choice))
        .isInstanceOf(TenantError.class)
        .hasMessageContaining("there is no folder apps/web");
  }

  @Test
  void refusesWhatIsNoFolder() {
    assertThatThrownBy(() -> SourceFolder.of(folder.resolve("nothing")))
        .isInstanceOf(TenantError.class)
        .hasMessageContaining("there is no folder");
  }

  @Test
  void aManifestIsReadAndChecked(@TempDir Path folder) throws IOException {
    Files.createDirectories(folder.resolve("app"));
    Files.writeString(
        folder.resolve("agent-manifest.json"),
        "{\"schema\": \"mandala-agent\", \"agent\": {\"buildContext\": \"app\"}}");

    assertThat(SourceFolder.of(folder).manifest()).isPresent();
  }

  @Test
  void withoutAManifestThereIsNone(@TempDir Path folder) {
    assertThat(SourceFolder.of(folder).manifest()).isEmpty();
  }

  @Test
  void aFolderThatALinkLeadsOutOfTheSourceToIsNotInIt(@TempDir Path folder) throws IOException {
    Files.createDirectories(folder.resolve("source"));
    Files.createSymbolicLink(folder.resolve("source/out"), Path.of("/etc"));
    Files.writeString(
        folder.resolve("source/agent-manifest.json"),
        "{\"schema\": \"mandala-agent\", \"agent\": {\"buildContext\": \"out\"}, \"ports\": [0]}");

    assertThatThrownBy(() -> SourceFolder.of(folder.resolve("source")).manifest())
        .isInstanceOf(TenantError.class)
        .hasMessageContaining("$.agent.buildContext: there is no folder out in the source")
        .hasMessageContaining("$.ports[0]: must be 1 to 65535");
  }
}
