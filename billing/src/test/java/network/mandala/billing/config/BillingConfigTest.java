package network.mandala.billing.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.runtime.config.ConfigKey;
import network.mandala.runtime.config.ConfigProblems;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BillingConfigTest {

  @TempDir Path folder;

  @Test
  void onlyPrometheusHasToBeNamed() throws IOException {
    var config = load("prometheus: {url: http://prometheus.monitoring:9090}");

    assertThat(config.windows().length()).isEqualTo(Duration.ofMinutes(5));
    assertThat(config.disk()).isEqualTo(BillingConfig.Disk.REQUESTED);
    assertThat(config.prices())
        .containsEntry(MeterItem.parse("cpu"), Millisatoshis.of(12_000_000))
        .containsEntry(MeterItem.parse("gpu/nvidia.com/gpu"), Millisatoshis.of(60_000_000));
  }

  @Test
  void pricesAreWrittenAsInTheChart() throws IOException {
    var config =
        load(
            """
            prometheus: {url: http://prometheus}
            prices:
              cpu: 1
              gpu: {amd.com/gpu: 7}
              tokensIn: {llama-3.1-8b: 3}
            """);

    assertThat(config.prices())
        .containsEntry(MeterItem.parse("cpu"), Millisatoshis.of(1))
        .containsEntry(MeterItem.parse("gpu/amd.com/gpu"), Millisatoshis.of(7))
        .containsEntry(MeterItem.parse("tokens-in/llama-3.1-8b"), Millisatoshis.of(3))
        .doesNotContainKey(MeterItem.parse("gpu/nvidia.com/gpu"));
  }

  /** The chart's tests write and compare that file. */
  @Test
  void readsWhatTheChartWrites() throws IOException {
    var config =
        ConfigReader.load(
            Path.of("src", "test", "resources", "chart", "billing.yaml"),
            Map.of(),
            BillingConfig::read);

    assertThat(config.prices()).containsKey(MeterItem.parse("cpu"));
    assertThat(config.ledger().folder()).isEqualTo(Path.of("/etc/mandala-ledger"));
  }

  @Test
  void allProblemsAreToldAtOnce() {
    assertThatThrownBy(
            () ->
                load(
                    """
                    prices: {cpu: -1, gpu: {"not a name": 1}, memory: cheap}
                    billing: {window: 1500ms, history: 1m, staleness: 2m, disk: some}
                    typo: 1
                    """))
        .isInstanceOf(ConfigProblems.class)
        .hasMessageContaining("prometheus.url: is required")
        .hasMessageContaining("prices.cpu: must be 0..")
        .hasMessageContaining("prices.gpu: an item of the meter gpu")
        .hasMessageContaining("prices.memory")
        .hasMessageContaining("billing.window: must be whole seconds")
        .hasMessageContaining("billing.history: must be longer than billing.staleness")
        .hasMessageContaining("billing.disk: must be requested or used")
        .hasMessageContaining("typo: unknown key");
  }

  @Test
  void secretsAreFilesAndNeverPrinted() throws IOException {
    var key = Files.writeString(folder.resolve("key"), "ab".repeat(32) + "\n");
    Files.writeString(folder.resolve("url"), "jdbc:mysql://x/y");
    Files.writeString(folder.resolve("user"), "mandala");
    var files = new BillingConfig.LedgerFiles(folder, key, 1);

    assertThatThrownBy(() -> LedgerSecrets.read(files)).hasMessageContaining("password is missing");
    Files.writeString(folder.resolve("password"), "geheim");

    var secrets = LedgerSecrets.read(files);
    assertThat(secrets.nodeKey()).hasSize(64);
    assertThat(secrets.toString()).doesNotContain("geheim").doesNotContain("abab");
  }

  @Test
  void everyKeyThatWasOfferedIsStillRead() throws IOException {
    var offered = Files.readAllLines(Path.of("src/test/resources/compatibility/configuration.txt"));
    var reader = new ConfigReader("", Map.of());

    BillingConfig.read(reader);

    assertThat(offered).isNotEmpty();
    assertThat(reader.keys()).extracting(ConfigKey::name).containsAll(offered);
  }

  private BillingConfig load(String yaml) throws IOException {
    return ConfigReader.load(
        Files.writeString(folder.resolve("billing.yaml"), yaml), Map.of(), BillingConfig::read);
  }
}
