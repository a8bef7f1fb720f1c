package network.mandala.gateway.telemetry;

import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.time.Clock;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.runtime.telemetry.OtlpExport;

/**
 * Exports spans asynchronously, as configured by the standard OTEL_ variables. Without an endpoint
 * it only propagates the caller's trace context. Thread-safe.
 */
public final class Tracing implements AutoCloseable {
  /** Records no spans. */
  public static final Tracing NONE = new Tracing(OtlpExport.NONE);

  private final OtlpExport export;
  private final Tracer tracer;

  private Tracing(OtlpExport export) {
    this.export = export;
    this.tracer = export.tracer();
  }

  /** As {@link OtlpExport#start}. */
  public static Tracing start(String service, Map<String, String> environment, Clock clock) {
    var export = OtlpExport.start(service, environment, clock);
    return export.equals(OtlpExport.NONE) ? NONE : new Tracing(export);
  }

  public Tracer tracer() {
    return tracer;
  }

  /** Parses W3C trace context headers, which may be empty. */
  public static Context caller(String traceparent, String tracestate) {
    return W3CTraceContextPropagator.getInstance()
        .extract(
            Context.root(),
            Map.of("traceparent", traceparent, "tracestate", tracestate),
            new TextMapGetter<Map<String, String>>() {
              @Override
              public String get(Map<String, String> headers, String name) {
                return headers.get(name);
              }
            });
  }

  /** The headers that propagate the current span, if any. */
  public static Map<String, String> headers() {
    var headers = new TreeMap<String, String>();
    W3CTraceContextPropagator.getInstance().inject(Context.current(), headers, Map::put);
    return headers;
  }

  /** Flushes pending spans, waiting a few seconds at most. */
  @Override
  public void close() {
    export.close();
  }
}
