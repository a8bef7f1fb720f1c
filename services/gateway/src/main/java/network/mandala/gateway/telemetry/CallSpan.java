package network.mandala.gateway.telemetry;

import io.opentelemetry.api.trace.Span;

/** Sets attributes on the current span. Never records prompts, outputs, keys or payments. */
public final class CallSpan {
  static final String REQUEST_ID = "request.id";

  private CallSpan() {}

  public static void asks(String requestId, String model) {
    Span.current().setAttribute(REQUEST_ID, requestId).setAttribute("gen_ai.request.model", model);
  }

  public static void used(long inputTokens, long outputTokens) {
    Span.current()
        .setAttribute("gen_ai.usage.input_tokens", inputTokens)
        .setAttribute("gen_ai.usage.output_tokens", outputTokens);
  }
}
