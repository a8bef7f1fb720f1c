package network.mandala.gateway.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeSet;
import network.mandala.gateway.testing.Calls;
import network.mandala.runtime.config.ConfigKey;
import network.mandala.runtime.config.ConfigProblems;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GatewayConfigTest {

  /** What the chart writes when everything in it is set; its own tests keep it current. */
  private static final Path OF_CHART = Path.of("src", "test", "resources", "chart", "gateway.yaml");

  @TempDir private Path folder;

  @Test
  void theChartWritesAConfigurationThatIsRead() throws IOException {
    var config = ConfigReader.load(OF_CHART, Map.of(), GatewayConfig::read);

    assertThat(config.heartbeat().endpoint()).isEqualTo(URI.create("https://infer.example.com"));
    assertThat(config.access().projects()).containsEntry("npub1a", "demo");
    assertThat(config.http().port()).isEqualTo(8088);
  }

  @Test
  void theChartWritesEveryKey() throws IOException {
    var text = Files.readString(OF_CHART);
    var everything = new ConfigReader(text, Map.of());
    GatewayConfig.read(everything);
    var known = new TreeSet<>(everything.keys().stream().map(ConfigKey::name).toList());
    // Probes, services and policies name the ports.
    known.removeIf(key -> key.endsWith(".port"));

    assertThat(known)
        .isNotEmpty()
        .allSatisfy(
            key -> assertThat(text).containsPattern("(?m)^ *" + key.replaceAll(".*\\.", "") + ":"));
  }

  @Test
  void theStandInIsNeverTakenForARunner() {
    assertThatThrownBy(
            () ->
                load(
                    "{ledger: {folder: /l}, node: {keyFile: /k}, router: {anybody: true}, runner:"
                        + " {kind: mock}}"))
        .isInstanceOf(ConfigProblems.class)
        .hasMessageContaining("runner.kind: mock runs nothing");
  }

  @Test
  void anUnknownRunnerIsAProblem() {
    assertThatThrownBy(
            () ->
                load(
                    "{ledger: {folder: /l}, node: {keyFile: /k}, router: {anybody: true}, runner:"
                        + " {kind: magic}, typo: 1}"))
        .isInstanceOf(ConfigProblems.class)
        .hasMessageContaining("runner.kind: must be cluster or http or llama_cpp or vllm or openai")
        .hasMessageContaining("typo: unknown key");
  }

  @ParameterizedTest
  @CsvSource({
    "https://node.example.com/mandala, false, true",
    "http://node.example.com, false, false",
    "http://10.0.0.7:8088, true, true",
    "https://user@node.example.com, true, false",
    "file:///etc/passwd, true, false"
  })
  void peersAreCalledByHttpsUnlessTheProviderSaysOtherwise(
      String url, boolean allowHttp, boolean good) {
    var key = Calls.NODE.publicKey().text();
    var reader =
        new ConfigReader(
            "offload: {peers: {%s: '%s'}, allowHttp: %s}".formatted(key, url, allowHttp), Map.of());

    var peers = FedAiConfig.offload(reader).peers();

    assertThat(peers).hasSize(good ? 1 : 0);
    if (!good) {
      assertThatThrownBy(reader::failIfAnyProblem).hasMessageContaining("offload.peers: must be");
    }
  }

  @Test
  void secretsAreFilesAndNeverPrinted() throws IOException {
    Files.writeString(folder.resolve("url"), "jdbc:mysql://x/y");
    Files.writeString(folder.resolve("user"), "mandala");
    var key = Files.writeString(folder.resolve("key"), "ab".repeat(32) + "\n");
    var config =
        load(
            "{ledger: {folder: %s}, node: {keyFile: %s}, router: {anybody: true}}"
                .formatted(folder, key));

    assertThatThrownBy(() -> GatewaySecrets.read(config))
        .hasMessageContaining("password is missing");
    Files.writeString(folder.resolve("password"), "geheim");

    assertThat(GatewaySecrets.read(config).toString())
        .doesNotContain("geheim")
        .doesNotContain("abab");
  }

  private GatewayConfig load(String yaml) throws IOException {
    return ConfigReader.load(
        Files.writeString(folder.resolve("gateway.yaml"), yaml), Map.of(), GatewayConfig::read);
  }

  @Test
  void everyKeyThatWasOfferedIsStillRead() throws IOException {
    var offered = Files.readAllLines(Path.of("src/test/resources/compatibility/configuration.txt"));
    var reader = new ConfigReader("", Map.of());

    GatewayConfig.read(reader);

    assertThat(offered).isNotEmpty();
    assertThat(reader.keys()).extracting(ConfigKey::name).containsAll(offered);
  }
}
