package network.mandala.bridge.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeSet;
import network.mandala.runtime.config.ConfigKey;
import network.mandala.runtime.config.ConfigProblems;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BridgeConfigTest {

  /** What the chart writes when everything in it is set; its own tests keep it current. */
  private static final Path OF_CHART = Path.of("src", "test", "resources", "chart", "bridge.yaml");

  @TempDir private Path folder;

  @Test
  void theChartWritesAConfigurationThatIsRead() throws IOException {
    var config = BridgeConfig.load(OF_CHART, Map.of());

    assertThat(config.url()).isEqualTo(URI.create("https://node.example.com"));
    assertThat(config.http().port()).isEqualTo(7777);
  }

  @Test
  void theChartWritesEveryKey() throws IOException {
    var text = Files.readString(OF_CHART);
    var everything = new ConfigReader(text, Map.of());
    BridgeConfig.read(everything);
    var known = new TreeSet<>(everything.keys().stream().map(ConfigKey::name).toList());
    // Probes, services and policies name the ports.
    known.removeIf(key -> key.endsWith(".port") || key.equals("http.host"));

    assertThat(known)
        .isNotEmpty()
        .allSatisfy(
            key -> assertThat(text).containsPattern("(?m)^ *" + key.replaceAll(".*\\.", "") + ":"));
  }

  @Test
  void allProblemsAreToldAtOnce() {
    assertThatThrownBy(
            () ->
                BridgeConfig.load(
                    Files.writeString(
                        folder.resolve("bridge.yaml"),
                        "{http: {port: 70000, grace: soon}, session: {length: -1s}, typo: 1}"),
                    Map.of()))
        .isInstanceOf(ConfigProblems.class)
        .hasMessageContaining("http.port: must be 0..65535")
        .hasMessageContaining("http.grace")
        .hasMessageContaining("session.length")
        .hasMessageContaining("typo: unknown key");
  }

  /** ARC refuses every transaction that is to wait longer. */
  @Test
  void paymentsWaitNoLongerThanArcLetsThem() {
    assertThat(BridgeConfig.read(wait("30s")).payments().waitTime()).hasSeconds(30);

    var tooLong = wait("1m");
    BridgeConfig.read(tooLong);
    assertThatThrownBy(tooLong::failIfAnyProblem)
        .hasMessageContaining("payments.waitTime: must be at most 30s");
  }

  private static ConfigReader wait(String time) {
    return new ConfigReader("{payments: {waitTime: " + time + "}}", Map.of());
  }

  @Test
  void secretsAreFilesAndNeverPrinted() throws IOException {
    Files.writeString(folder.resolve("url"), "jdbc:mysql://x/y");
    Files.writeString(folder.resolve("user"), "mandala");
    var node = Files.writeString(folder.resolve("node"), "ab".repeat(32) + "\n");
    var sessions = Files.writeString(folder.resolve("sessions"), "cd".repeat(32) + "\n");
    var files = new BridgeConfig.Secrets(folder, 1, node, sessions);

    assertThatThrownBy(() -> BridgeSecrets.read(files)).hasMessageContaining("password is missing");
    Files.writeString(folder.resolve("password"), "geheim");

    assertThat(BridgeSecrets.read(files).toString())
        .doesNotContain("geheim")
        .doesNotContain("abab")
        .doesNotContain("cdcd");
  }

  @Test
  void everyKeyThatWasOfferedIsStillRead() throws IOException {
    var offered = Files.readAllLines(Path.of("src/test/resources/compatibility/configuration.txt"));
    var reader = new ConfigReader("", Map.of());

    BridgeConfig.read(reader);

    assertThat(offered).isNotEmpty();
    assertThat(reader.keys()).extracting(ConfigKey::name).containsAll(offered);
  }
}
