package network.mandala.tenant.service;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.stream.LongStream;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.price.PriceList;
import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.kubernetes.tenant.SeriesRange;
import network.mandala.tenant.api.view.AgentSeries;

/**
 * Puts the operator's figures on a grid of time, and prices them. Pure.
 *
 * @param prices null if there are none
 */
record SeriesPoints(JsonNode figures, PriceList prices) {
  private static final BigDecimal MILLICORES = BigDecimal.valueOf(1000);
  private static final BigDecimal GIBIBYTE = BigDecimal.valueOf(1L << 30);

  /** Figures from before {@code created} are those of an earlier agent of this name. */
  AgentSeries of(SeriesRange range, Instant created, Instant now) {
    long end = figures.path("end").asLong(range.end(now));
    var points =
        LongStream.range(0, SeriesRange.POINTS)
            .map(index -> end - (SeriesRange.POINTS - 1 - index) * range.stepSeconds())
            .mapToObj(
                at ->
                    at < created.getEpochSecond()
                        ? new AgentSeries.Point(at, null, null, null, null)
                        : point(at))
            .toList();
    return new AgentSeries(range.minutes(), range.stepSeconds(), points);
  }

  private AgentSeries.Point point(long at) {
    var cpu = value("cpuMillicores", at);
    var memory = value("memoryBytes", at);
    Long cost =
        cpu == null || memory == null || prices == null
            ? null
            : cost(Meter.CPU, cpu, MILLICORES)
                .add(cost(Meter.MEMORY, memory, GIBIBYTE))
                .setScale(0, RoundingMode.CEILING)
                .longValue();
    return new AgentSeries.Point(at, cpu, memory, value("requests", at), cost);
  }

  private BigDecimal cost(Meter meter, long quantity, BigDecimal unit) {
    var price = prices.priceOf(MeterItem.of(meter)).orElse(Millisatoshis.ZERO);
    return BigDecimal.valueOf(price.value()).multiply(BigDecimal.valueOf(quantity)).divide(unit);
  }

  private Long value(String figure, long at) {
    var value = figures.path(figure).path(Long.toString(at));
    return value.isIntegralNumber() ? value.longValue() : null;
  }
}
