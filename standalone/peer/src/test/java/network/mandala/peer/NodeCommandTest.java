package network.mandala.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mandala.cli.CommandRun;
import network.mandala.model.ModelFile;
import network.mandala.p2p.KeyFile;
import network.mandala.p2p.PeerId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that start nothing. */
class NodeCommandTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "info -p 4001, node.listen_port 4001",
    "--port 1 info --port=4001, node.listen_port 4001",
    "-q 5 info, executor.max_queue_size 5",
    "info --queue-size 5, executor.max_queue_size 5",
    "info --max-queue 5, executor.max_queue_size 5",
    "info --no-mdns, network.enable_mdns false",
    "info --mdns false, network.enable_mdns false",
    "--no-mdns --mdns info, network.enable_mdns true",
    "-b /dns/a/tcp/1 info -b /dns/b/tcp/1 --bootstrap /dns/c/tcp/1, network.bootstrap_peers /dns/a/tcp/1 /dns/b/tcp/1 /dns/c/tcp/1"
  })
  void optionsCountInEverySpellingBeforeAndAfterTheCommand(String words, String line) {
    assertThat(node(words).ok().replaceAll(" +", " ")).contains(line + " (option)");
  }

  @Test
  void initWritesAFileThatIsValidAndNeverReplacesOne() {
    var file = folder.resolve("config.toml");

    node("init " + file + " --node-id one --price-out 400").ok();

    assertThat(node("-c " + file + " validate").ok())
        .contains("would only relay")
        .endsWith("Configuration is valid.");
    assertThat(node("info --config " + file).ok())
        .containsPattern("output_millisatoshis_per_token +400 \\(file\\)");
    assertThat(node("init " + file).failed()).startsWith("Error: " + file + " exists");
  }

  @Test
  void infoShowsThePeerIdAndNotTheKey() throws IOException {
    var file = folder.resolve("one/key.json");
    var key = KeyFile.loadOrCreate(file);

    assertThat(node("info --node-id one --data-dir " + folder).ok())
        .contains(PeerId.of(key.publicKey()).text())
        .doesNotContainPattern("\\p{XDigit}{64}");
  }

  @Test
  void infoShowsTheGpusThatLlamaServerLists() throws IOException {
    var program =
        Files.writeString(
            folder.resolve("llama-server"),
            "#!/bin/sh\necho '  CUDA0: Tesla T4 (15360 MiB, 15000 MiB free)'\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();

    assertThat(node("info --llama-server " + program).ok()).contains("Tesla T4 (nvidia, 15.0 GiB)");
    assertThat(node("info --llama-server " + program + "2").ok())
        .contains("unknown without llama-server");
  }

  @Test
  void aWrongSettingIsExitCodeTwo() {
    var run = node("validate --max-queue 0 --log-level loud");

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err().lines())
        .hasSize(2)
        .allMatch(line -> line.startsWith("Error: Configuration error: --"));
  }

  @Test
  void theLimitOfParametersIsInclusiveAndComesFromTheHeader() throws IOException {
    var file = folder.resolve("llama-70b.gguf");
    node("test-model " + file).ok();
    long parameters = ModelFile.read(file).parameters();
    var validate = "validate --llama-server /bin/sh -m " + file + " --max-parameters ";

    assertThat(node(validate + parameters).ok()).isEqualTo("Configuration is valid.");
    assertThat(node(validate + (parameters - 1)).failed())
        .startsWith("Error: Model load error: ")
        .contains("has " + parameters + " parameters");
    assertThat(node("info -m " + file).ok()).contains("llama-70b, " + parameters + " parameters");
    assertThat(node("info --model-name other -m " + file).ok())
        .contains("other, " + parameters + " parameters");
  }

  @Test
  void aFileThatIsNoModelIsRefusedInTheOlderWords() throws IOException {
    var file = Files.writeString(folder.resolve("page.gguf"), "<html>Not found</html>");

    assertThat(node("validate -m " + file).failed())
        .startsWith("Error: Model load error: Invalid model format\n");
    assertThat(node("validate -m " + file + "2").failed())
        .startsWith("Error: Model load error: there is no file");
  }

  @Test
  void itHasAVersionAndHelp() {
    assertThat(node("-V").ok()).startsWith("mandala ");
    assertThat(node("-h").ok()).contains("--max-queue", "--no-mdns", "validate");
  }

  private static CommandRun node(String words) {
    return CommandRun.of("", "node " + words);
  }
}
