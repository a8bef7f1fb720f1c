package network.mandala.admin.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.receipt.ReceiptLine;
import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.admin.doctor.Verdict.Passed;
import network.mandala.admin.doctor.Verdict.Pending;
import org.junit.jupiter.api.Test;

class ChargeDiagnosisTest {
  private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
  private static final Instant ONE_WINDOW_BEHIND = NOW.minusSeconds(440);
  private static final Map<Meter, Instant> CURRENT =
      Map.of(Meter.CPU, ONE_WINDOW_BEHIND, Meter.GPU, ONE_WINDOW_BEHIND);
  private static final String FAULT = "{\"message\":\"Prometheus: connection refused\"}";
  private static final String RECOVERY =
      "{\"message\":\"Metering recovered from: Prometheus: connection refused\"}";

  private final ChargeDiagnosis diagnosis =
      new ChargeDiagnosis(
          DiagnosisTest.yaml(
              """
              prometheus: {cadvisor: job="cadvisor", operator: job="operator", pods: image=""}
              billing: {window: 5m, staleness: 2m, delay: 15s, interval: 15s}
              """));

  @Test
  void aFaultOfPrometheusCountsUntilBillingHasRecovered() {
    assertThat(diagnosis.obstacle(List.of(RECOVERY, FAULT, "no JSON", ""), CURRENT, NOW))
        .map(Pending::cause)
        .hasValue("Billing cannot query Prometheus: connection refused");
    assertThat(diagnosis.obstacle(List.of(FAULT, RECOVERY), CURRENT, NOW)).isEmpty();
  }

  @Test
  void aSourceThatWasNeverScrapedIsNamed() {
    assertThat(diagnosis.obstacle(List.of(), Map.of(Meter.CPU, NOW), NOW).orElseThrow().cause())
        .contains("no scrapes of up{job=\"operator\"}");
  }

  @Test
  void aSourceThatIsNoLongerScrapedIsNamed() {
    var cursors = Map.of(Meter.CPU, NOW.minusSeconds(900), Meter.GPU, NOW);

    assertThat(diagnosis.obstacle(List.of(), cursors, NOW).orElseThrow().cause())
        .contains("no recent scrapes of up{job=\"cadvisor\"}");
  }

  @Test
  void aSeriesIsMissingOnlyOnceBillingHasReadPastThePodsStart() {
    var onlyCpu = List.of(line(Meter.CPU));

    assertThat(((Pending) diagnosis.charges(onlyCpu, NOW.plusSeconds(60), NOW)).patience())
        .isEqualTo(Verdict.UNTIL_TIMEOUT);
    assertThat(((Pending) diagnosis.charges(onlyCpu, NOW.plusSeconds(300), NOW)).cause())
        .contains("container_memory_working_set_bytes{job=\"cadvisor\",image=\"\"}");
  }

  @Test
  void cpuAndMemoryMakeACharge() {
    assertThat(diagnosis.charges(List.of(line(Meter.MEMORY), line(Meter.CPU)), NOW, NOW))
        .isEqualTo(new Passed("14 millisatoshis were charged for cpu, memory"));
  }

  private static ReceiptLine line(Meter meter) {
    return new ReceiptLine(
        MeterItem.of(meter), 1, Millisatoshis.of(1), 1, 0, Millisatoshis.of(7), 0, "");
  }
}
