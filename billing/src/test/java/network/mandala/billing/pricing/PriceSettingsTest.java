package network.mandala.billing.pricing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.Map;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.price.ExchangeRate;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.billing.config.BillingConfig;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PriceSettingsTest {
  @Test
  void withoutNewValuesThePricesAreThoseOfBefore() {
    assertThat(prices("").keySet())
        .extracting(MeterItem::text)
        .containsOnly("cpu", "memory", "disk", "network", "gpu/nvidia.com/gpu", "tee");
  }

  @Test
  void aPriceInTheCurrencyReplacesOnlyItsOwnMeter() {
    var prices =
        prices(
            "currency: {code: USD, rate: 25, prices: {cpu: '0.01', unused-cpu: 5e-3, tokens-in/llama-3.1: 0.00002}}");

    assertThat(prices)
        .containsEntry(MeterItem.parse("cpu"), Millisatoshis.of(40_000_000))
        .containsEntry(MeterItem.parse("unused-cpu"), Millisatoshis.of(20_000_000))
        .containsEntry(MeterItem.parse("tokens-in/llama-3.1"), Millisatoshis.of(80_000))
        .containsEntry(MeterItem.parse("memory"), Millisatoshis.of(6_000_000));
  }

  @Test
  void aMovingRateCannotMakeIdlingDearerThanUsing() {
    var settings =
        read("unusedCpu: 40000000, currency: {code: USD, rate: 25, prices: {cpu: 0.01}}");

    assertThat(settings.at(ExchangeRate.ofCoinPrice("USD", BigDecimal.valueOf(50))))
        .containsEntry(MeterItem.parse("unused-cpu"), Millisatoshis.of(20_000_000));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "unusedCpu: 12000001|unused-cpu (",
        "currency: {rate: 25}|prices.currency.code: must be set",
        "currency: {code: USD}|rate, the price of one BSV, must be a number",
        "currency: {code: USD, rate: 0}|must be from 0.0001",
        "currency: {code: dollars, rate: 25}|three capital letters",
        "currency: {code: USD, rate: 25, prices: {cpus: 1}}|there is no meter cpus",
        "currency: {code: USD, rate: 25, prices: {cpu: -1}}|prices.currency.prices.cpu",
        "currency: {code: USD, rate: 25, prices: {cpu: \"0,01\"}}|was '0,01'",
        "currency: {code: USD, rate: 25, prices: {cpu: \"1e-999999999\"}}|at most 15 decimals",
      })
  void aMistakeIsNamed(String values, String problem) {
    assertThatThrownBy(() -> read(values)).hasMessageContaining(problem);
  }

  private static Map<MeterItem, Millisatoshis> prices(String values) {
    return read(values).atConfiguredRate();
  }

  static PriceSettings read(String values) {
    var in =
        new ConfigReader("prometheus: {url: http://x}\nprices: {%s}".formatted(values), Map.of());
    var config = BillingConfig.read(in);
    in.failIfAnyProblem();
    return config.pricing();
  }
}
