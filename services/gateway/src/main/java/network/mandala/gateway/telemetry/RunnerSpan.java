package network.mandala.gateway.telemetry;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Scope;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.regex.Pattern;
import network.mandala.inference.client.CallTracer;
import network.mandala.inference.client.RunnerFailed;

/**
 * The client span of a Runner call, current until closed. Runner pods have no egress, so their
 * queue and model spans are derived here from the Server-Timing header.
 */
public final class RunnerSpan implements CallTracer.Call {
  /** The queue time in milliseconds. */
  private static final Pattern QUEUE = Pattern.compile("\\bqueue;dur=(\\d{1,9})\\b");

  private final Tracer tracer;
  private final Clock clock;
  private final Instant start;
  private final Span span;
  private final Scope scope;
  private Span model = Span.getInvalid();

  /** Omits the path of {@code base}, which may contain a secret. */
  @SuppressWarnings("MustBeClosedChecker") // The scope is closed in close().
  private RunnerSpan(Tracer tracer, Clock clock, URI base, String path) {
    this.tracer = tracer;
    this.clock = clock;
    this.start = clock.instant();
    this.span =
        tracer
            .spanBuilder("POST " + path)
            .setSpanKind(SpanKind.CLIENT)
            .setStartTimestamp(start)
            .setAttribute("http.request.method", "POST")
            .setAttribute("server.address", base.getHost())
            .setAttribute("server.port", port(base))
            .startSpan();
    this.scope = span.makeCurrent();
  }

  public static CallTracer tracer(Tracing tracing, Clock clock) {
    return (base, path) -> new RunnerSpan(tracing.tracer(), clock, base, path);
  }

  @Override
  public Map<String, String> headers() {
    return Tracing.headers();
  }

  private static int port(URI url) {
    if (url.getPort() >= 0) {
      return url.getPort();
    }
    return url.getScheme().equals("https") ? 443 : 80;
  }

  @Override
  public void responded(HttpHeaders headers) {
    var queue = QUEUE.matcher(headers.firstValue("server-timing").orElse(""));
    if (queue.find()) {
      var now = clock.instant();
      var reported = start.plusMillis(Long.parseLong(queue.group(1)));
      var served = reported.isAfter(now) ? now : reported;
      tracer.spanBuilder("runner.queue").setStartTimestamp(start).startSpan().end(served);
      model = tracer.spanBuilder("runner.model").setStartTimestamp(served).startSpan();
    }
  }

  @Override
  public void failed(RunnerFailed why) {
    span.setStatus(StatusCode.ERROR, why.getMessage());
  }

  @Override
  public void close() {
    scope.close();
    model.end();
    span.end();
  }
}
