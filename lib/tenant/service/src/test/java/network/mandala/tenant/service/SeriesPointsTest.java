package network.mandala.tenant.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Map;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.price.PriceList;
import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.http.Json;
import network.mandala.kubernetes.tenant.SeriesRange;
import network.mandala.tenant.api.view.AgentSeries;
import org.junit.jupiter.api.Test;

class SeriesPointsTest {
  private static final Instant NOW = Instant.ofEpochSecond(6030);
  private static final PriceList PRICES =
      new PriceList(
          1,
          Instant.EPOCH,
          Map.of(
              MeterItem.of(Meter.CPU),
              Millisatoshis.of(12_000),
              MeterItem.of(Meter.MEMORY),
              Millisatoshis.of(6000)));
  private static final JsonNode FIGURES =
      Json.PLAIN.valueToTree(
          Map.of(
              "cpuMillicores", Map.of("5880", 9, "6000", 250),
              "memoryBytes", Map.of("5880", 9, "5940", 7, "6000", 1 << 29),
              "requests", Map.of("6000", 0)));

  @Test
  void pricesWhatWasMeasuredAndLeavesTheRestUnknown() {
    var points =
        new SeriesPoints(FIGURES, PRICES).of(SeriesRange.HOUR, Instant.EPOCH, NOW).points();

    assertThat(points)
        .hasSize(60)
        .endsWith(
            new AgentSeries.Point(5940, null, 7L, null, null),
            new AgentSeries.Point(6000, 250L, 1L << 29, 0L, 6000L));
  }

  @Test
  void hidesAnEarlierAgentOfTheSameName() {
    var points =
        new SeriesPoints(FIGURES, PRICES)
            .of(SeriesRange.HOUR, Instant.ofEpochSecond(5900), NOW)
            .points();

    assertThat(points.get(57)).isEqualTo(new AgentSeries.Point(5880, null, null, null, null));
  }
}
