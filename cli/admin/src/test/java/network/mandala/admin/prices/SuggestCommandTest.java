package network.mandala.admin.prices;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import network.mandala.cli.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuggestCommandTest {
  private static final String SERVER = "prices suggest --cores 16 --memory-gib 64 --disk-gib 500 ";

  @ParameterizedTest
  @CsvSource({"50, 30, 30", "100, 100, 0", "10, 0, 200"})
  void theValuesEarnTheRentAndTheMargin(int occupancy, int usage, int margin) throws IOException {
    var values =
        run("--rent 240000000 --occupancy %d --usage %d --margin %d"
                .formatted(occupancy, usage, margin))
            .ok();

    var prices = new YAMLMapper().readTree(values).get("prices");
    double used = usage / 100.0;
    double msatPerHour =
        15 * (used * prices.get("cpu").asLong() + (1 - used) * prices.get("unusedCpu").asLong())
            + 61
                * (used * prices.get("memory").asLong()
                    + (1 - used) * prices.get("unusedMemory").asLong())
            + 470 * prices.get("disk").asLong();
    double target = 240_000_000 * (1 + margin / 100.0);
    assertThat(msatPerHour / 1000 * 730 * occupancy / 100).isBetween(target, target * 1.01);
  }

  @Test
  void aRentInACurrencyGivesPricesInItWithTheirArithmetic() throws IOException {
    var values = run("--rent 60 --currency usd --rate 25").ok();

    assertThat(values)
        .contains(
            "60 rent + 30% margin = 78 USD a month",
            "(16 - 1 for the system) cores x 50% x 0.65 = 4.875 paid",
            "covered from 39% occupancy");
    var currency = new YAMLMapper().readTree(values).at("/prices/currency");
    assertThat(currency.get("code").asText()).isEqualTo("USD");
    assertThat(currency.at("/prices/cpu").asText()).isEqualTo("0.011");
    assertThat(currency.at("/prices/unused-cpu").asText()).isEqualTo("0.0055");
  }

  @ParameterizedTest
  @CsvSource({
    "'--rent 59,90', write for example 59.90",
    "--rent 0, --rent must be from 1",
    "--rent 1e999999999, --rent must be from 1",
    "--rent 60 --currency USD, --rate",
    "--rent 60 --currency $ --rate 25, three capital letters",
    "--rent 60 --currency USD --rate 0, price of one BSV",
    "--rent 60 --occupancy 0, --occupancy must be from 1 to 100",
  })
  void wrongInputIsNamed(String options, String message) {
    var run = run(options);

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains(message);
  }

  @Test
  void aServerThatIsTooSmallHasNothingToSell() {
    assertThat(
            CommandRun.of("", "prices suggest --rent 5 --cores 1 --memory-gib 8 --disk-gib 80")
                .err())
        .contains("no CPU to sell");
  }

  private static CommandRun run(String options) {
    return CommandRun.of("", SERVER + options);
  }
}
