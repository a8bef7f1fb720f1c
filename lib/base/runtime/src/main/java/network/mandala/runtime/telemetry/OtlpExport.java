package network.mandala.runtime.telemetry;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import java.time.Clock;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports asynchronously, as configured by the standard OTEL_ variables. Metrics need
 * OTEL_METRICS_EXPORTER=otlp, because tracing backends refuse them. Thread-safe.
 */
public final class OtlpExport implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(OtlpExport.class);

  /** Records nothing. */
  public static final OtlpExport NONE = new OtlpExport(OpenTelemetry.noop(), () -> {});

  /**
   * Defaults. gRPC would need another client. Attributes are truncated, because clients control
   * some of them and spans are buffered.
   */
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "otel.exporter.otlp.protocol", "http/protobuf",
          "otel.attribute.value.length.limit", "256",
          "otel.metrics.exporter", "none",
          "otel.logs.exporter", "none");

  private static final String SCOPE = "network.mandala";
  private static final long SECONDS_TO_END = 5;

  private final OpenTelemetry telemetry;
  private final Runnable end;

  private OtlpExport(OpenTelemetry telemetry, Runnable end) {
    this.telemetry = telemetry;
    this.end = end;
  }

  /**
   * Starts exporting if an endpoint is set, and is {@link #NONE} otherwise.
   *
   * @param service the default for OTEL_SERVICE_NAME
   * @throws IllegalArgumentException if a variable is invalid
   */
  public static OtlpExport start(String service, Map<String, String> environment, Clock clock) {
    if (Stream.of("OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT")
        .allMatch(name -> environment.getOrDefault(name, "").isBlank())) {
      return NONE;
    }
    var usual = new TreeMap<>(DEFAULTS);
    usual.put("otel.service.name", service);
    try {
      var sdk =
          AutoConfiguredOpenTelemetrySdk.builder()
              .addPropertiesSupplier(() -> usual)
              .addPropertiesCustomizer(config -> properties(environment))
              .disableShutdownHook()
              .build()
              .getOpenTelemetrySdk();
      var exportLog = ExportLog.open(clock, log::warn);
      return new OtlpExport(
          sdk,
          () -> {
            sdk.shutdown().join(SECONDS_TO_END, TimeUnit.SECONDS);
            exportLog.close();
          });
    } catch (ConfigurationException e) {
      throw new IllegalArgumentException("invalid OTEL_ variable: " + e.getMessage(), e);
    }
  }

  private static Map<String, String> properties(Map<String, String> environment) {
    return environment.entrySet().stream()
        .filter(variable -> variable.getKey().startsWith("OTEL_"))
        .collect(
            Collectors.toMap(
                variable -> variable.getKey().toLowerCase(Locale.ROOT).replace('_', '.'),
                Map.Entry::getValue));
  }

  public Tracer tracer() {
    return telemetry.getTracer(SCOPE);
  }

  public Meter meter() {
    return telemetry.getMeter(SCOPE);
  }

  /** Flushes what is pending, waiting a few seconds at most. */
  @Override
  public void close() {
    end.run();
  }
}
