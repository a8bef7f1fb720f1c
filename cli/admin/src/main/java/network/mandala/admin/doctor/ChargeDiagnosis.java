package network.mandala.admin.doctor;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mandala.accounting.receipt.ReceiptLine;
import network.mandala.accounting.usage.Meter;
import network.mandala.admin.doctor.Verdict.Passed;
import network.mandala.admin.doctor.Verdict.Pending;
import network.mandala.crds.format.Formats;
import network.mandala.http.Json;

/**
 * Explains why usage is not charged. Billing is the witness, since only it reaches Prometheus and
 * has its credentials. Pure.
 *
 * @param billing its configuration
 */
record ChargeDiagnosis(JsonNode billing) {
  /** One meter of the kubelets and one of the operator. */
  static final List<Meter> SOURCES = List.of(Meter.CPU, Meter.GPU);

  private static final String FAULT = "Prometheus: ";
  private static final String RECOVERY = "Metering recovered from: ";
  private static final String MATCHERS = " (docs/providers/billing.md#metering).";

  /** For a slow scrape, a busy node and clocks that differ. */
  private static final Duration SLACK = Duration.ofMinutes(2);

  /**
   * What keeps every project from being charged.
   *
   * @param log the last lines of billing's
   * @param cursors up to when each meter was read
   */
  Optional<Pending> obstacle(List<String> log, Map<Meter, Instant> cursors, Instant now) {
    return fault(log)
        .or(
            () ->
                SOURCES.stream().flatMap(meter -> stall(meter, cursors, now).stream()).findFirst());
  }

  /** Billing logs a fault when it begins and when it ends. */
  private Optional<Pending> fault(List<String> log) {
    return log.reversed().stream()
        .map(ChargeDiagnosis::message)
        .filter(line -> line.startsWith(FAULT) || line.startsWith(RECOVERY))
        .findFirst()
        .filter(line -> line.startsWith(FAULT))
        .map(
            line ->
                new Pending(
                    "Billing cannot query " + line,
                    "Start Prometheus, or correct billing.prometheus.url, caSecret and tokenSecret. Billing then catches up as far as Prometheus has history.",
                    Verdict.BRIEFLY));
  }

  private static String message(String logLine) {
    try {
      return Json.PLAIN.readTree(logLine).path("message").asText();
    } catch (JsonProcessingException writtenByTheJvm) {
      return "";
    }
  }

  private Optional<Pending> stall(Meter meter, Map<Meter, Instant> cursors, Instant now) {
    var cursor = cursors.get(meter);
    if (cursor != null && !cursor.plus(lag()).plus(SLACK).isBefore(now)) {
      return Optional.empty();
    }
    var value = meter == Meter.CPU ? "cadvisor" : "operator";
    return Optional.of(
        new Pending(
            "Billing finds no %sscrapes of up{%s} in Prometheus."
                .formatted(
                    cursor == null ? "" : "recent ", billing.at("/prometheus/" + value).asText()),
            "Let Prometheus scrape %s, and set billing.prometheus.%s to that job's labels%s"
                .formatted(
                    meter == Meter.CPU ? "the kubelets' /metrics/cadvisor" : "the operator",
                    value,
                    MATCHERS),
            SLACK));
  }

  /**
   * @param lines of the project's receipts, read after the cursor
   * @param cursor up to when CPU was read
   * @param running since when a pod of the project is ready
   */
  Verdict charges(List<ReceiptLine> lines, Instant cursor, Instant running) {
    var meters = lines.stream().map(line -> line.item().meter()).distinct().sorted().toList();
    if (meters.contains(Meter.CPU) && meters.contains(Meter.MEMORY)) {
      return new Passed(
          "%d millisatoshis were charged for %s"
              .formatted(
                  lines.stream().mapToLong(line -> line.amount().value()).sum(),
                  meters.stream().map(Meter::text).collect(Collectors.joining(", "))));
    }
    if (cursor.isAfter(running.plus(duration("staleness")).plus(SLACK))) {
      return new Pending(
          "Prometheus has no series %s{%s,%s} for a pod that ran."
              .formatted(
                  meters.contains(Meter.CPU)
                      ? "container_memory_working_set_bytes"
                      : "container_cpu_usage_seconds_total",
                  billing.at("/prometheus/cadvisor").asText(),
                  billing.at("/prometheus/pods").asText()),
          "Keep that series and its namespace label for all nodes, or set billing.prometheus.pods"
              + MATCHERS,
          Verdict.BRIEFLY);
    }
    return new Pending(
        "Waiting for a billing window to be charged, which takes up to %d s."
            .formatted(lag().toSeconds()),
        Remedies.MORE_TIME,
        Verdict.UNTIL_TIMEOUT);
  }

  /** From the start of a window to its charge. */
  private Duration lag() {
    return duration("window")
        .plus(duration("staleness"))
        .plus(duration("delay"))
        .plus(duration("interval"));
  }

  private Duration duration(String key) {
    return Formats.duration(billing.path("billing").path(key).asText());
  }
}
