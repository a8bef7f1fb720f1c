package network.mandala.accounting.receipt;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.money.Satoshis;
import network.mandala.accounting.price.ExchangeRate;
import network.mandala.accounting.price.PriceList;
import network.mandala.accounting.price.PriceListJson;
import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.accounting.usage.Reading;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients that are released already know none of the optional meters. */
class OptionalMetersTest {
  @ParameterizedTest
  @CsvSource({"unused-cpu", "unused-memory", "registry"})
  void aReceiptNamesItAsADeviceWithTheSameArithmetic(String name) {
    var line = ReceiptLine.of(Reading.of(MeterItem.parse(name), 7), Millisatoshis.of(1000), 1, 0);
    var body =
        new ReceiptBody(
            "p",
            1,
            ReceiptBody.NO_HASH,
            Fixtures.window(0),
            Fixtures.NOON,
            List.of(line),
            Millisatoshis.ZERO,
            Millisatoshis.ZERO,
            Satoshis.ZERO,
            Millisatoshis.ZERO,
            Satoshis.ZERO);

    assertThat(body.json())
        .contains(
            "\"item\":\"gpu/mandala.network/" + name + "\"",
            "\"divisor\":\"" + Meter.GPU.divisor() + "\"");
    assertThat(ReceiptJson.parseBody(body.json())).isEqualTo(body);
  }

  @Test
  void aPriceListKeepsThemAndTheCurrencyInMembersOfTheirOwn() {
    var list =
        new PriceList(
            2,
            Instant.EPOCH,
            Map.of(
                Fixtures.CPU,
                Millisatoshis.of(8),
                MeterItem.of(Meter.UNUSED_CPU),
                Millisatoshis.of(4)),
            ExchangeRate.ofCoinPrice("USD", BigDecimal.valueOf(25)));

    var json = PriceListJson.write(list);

    assertThat(json)
        .endsWith(
            "\"prices\":{\"cpu\":8},\"optionalPrices\":{\"unused-cpu\":4},\"currency\":{\"code\":\"USD\",\"satoshisPerUnit\":4000000}}");
    assertThat(PriceListJson.read(json)).isEqualTo(list);
    assertThat(PriceListJson.read(json.replace("\"unused-cpu\"", "\"future\":1,\"unused-cpu\"")))
        .isEqualTo(list);
  }
}
