package network.mandala.gateway.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.gateway.testing.SpanCollector;
import org.junit.jupiter.api.Test;

class TracingTest {
  private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
  private static final String CALLER = "b7ad6b7169203331";
  private static final String SAMPLED = "00-" + TRACE + "-" + CALLER + "-01";

  private static Map<String, String> headersOfASpan(Tracing tracing, String traceparent) {
    var span =
        tracing
            .tracer()
            .spanBuilder("work")
            .setParent(Tracing.caller(traceparent, "vendor=1"))
            .startSpan();
    try (var _ = span.makeCurrent()) {
      return Tracing.headers();
    } finally {
      span.end();
    }
  }

  @Test
  void withoutAnEndpointTheTraceOfTheCallerIsPassedOnAsItCame() {
    var tracing = Tracing.start("a", Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", ""), Clock.systemUTC());

    assertThat(tracing).isSameAs(Tracing.NONE);
    assertThat(headersOfASpan(tracing, SAMPLED))
        .isEqualTo(Map.of("traceparent", SAMPLED, "tracestate", "vendor=1"));
    assertThat(headersOfASpan(tracing, "")).isEmpty();
    assertThat(headersOfASpan(tracing, "nonsense")).isEmpty();
  }

  @Test
  void aSpanBelongsToTheCallersAndIsSentAtTheEndAtTheLatest() {
    try (var collector = SpanCollector.start()) {
      var environment = new TreeMap<>(collector.environment());
      environment.put("OTEL_BSP_SCHEDULE_DELAY", "3600000");

      Map<String, String> headers;
      try (var tracing = Tracing.start("a-service", environment, Clock.systemUTC())) {
        headers = headersOfASpan(tracing, SAMPLED);
      }

      assertThat(collector.spans())
          .singleElement()
          .satisfies(
              span -> {
                assertThat(span.service()).isEqualTo("a-service");
                assertThat(span.trace()).isEqualTo(TRACE);
                assertThat(span.parent()).isEqualTo(CALLER);
                assertThat(span.traceState()).isEqualTo("vendor=1");
                assertThat(headers)
                    .isEqualTo(
                        Map.of(
                            "traceparent",
                            "00-" + TRACE + "-" + span.id() + "-01",
                            "tracestate",
                            "vendor=1"));
              });
    }
  }

  @Test
  void theStandardVariablesSayWhatIsSentAndByWhom() {
    try (var collector = SpanCollector.start()) {
      var environment = new TreeMap<>(collector.environment());
      environment.put("OTEL_SERVICE_NAME", "renamed");
      environment.put("OTEL_TRACES_SAMPLER", "parentbased_traceidratio");
      environment.put("OTEL_TRACES_SAMPLER_ARG", "0");

      try (var tracing = Tracing.start("a-service", environment, Clock.systemUTC())) {
        headersOfASpan(tracing, "");
        headersOfASpan(tracing, SAMPLED);
      }

      assertThat(collector.spans())
          .singleElement()
          .satisfies(
              span -> {
                assertThat(span.service()).isEqualTo("renamed");
                assertThat(span.parent()).isEqualTo(CALLER);
              });
    }
  }

  @Test
  void whatAStrangerWritesTakesLittleRoom() {
    try (var collector = SpanCollector.start()) {
      try (var tracing = Tracing.start("a", collector.environment(), Clock.systemUTC())) {
        tracing
            .tracer()
            .spanBuilder("work")
            .setAttribute("id", "x".repeat(1 << 20))
            .startSpan()
            .end();
      }

      assertThat(collector.spans())
          .singleElement()
          .satisfies(span -> assertThat(span.attributes().get("id")).hasSize(256));
    }
  }

  @Test
  void aVariableThatIsWrongIsNamed() {
    var environment =
        Map.of(
            "OTEL_EXPORTER_OTLP_ENDPOINT", "http://localhost:4318", "OTEL_TRACES_SAMPLER", "some");

    assertThatThrownBy(() -> Tracing.start("a", environment, Clock.systemUTC()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("otel.traces.sampler")
        .hasMessageContaining("some");
  }

  /** More than the queue holds, so that somebody who waited for the collector would wait here. */
  @Test
  void nobodyWaitsForACollectorThatHangs() {
    try (var collector = SpanCollector.hanging()) {
      var environment = new TreeMap<>(collector.environment());
      environment.put("OTEL_EXPORTER_OTLP_TIMEOUT", "100");

      try (var tracing = Tracing.start("a", environment, Clock.systemUTC())) {
        for (int i = 0; i < 10_000; i++) {
          headersOfASpan(tracing, SAMPLED);
        }
      }

      assertThat(collector.spans()).isEmpty();
    }
  }
}
