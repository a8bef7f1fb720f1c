package network.mandala.inference.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import network.mandala.http.Json;

/**
 * A call to a Runner failed. The message never quotes the Runner, which could repeat the prompt.
 */
public final class RunnerFailed extends RuntimeException {
  private static final int BAD_REQUEST = 400;
  private static final int MAX_ERROR_CHARS = 300;

  private enum Kind {
    UNREACHABLE,
    TIMEOUT,
    OTHER
  }

  private final Kind kind;
  private final int status;
  private final transient JsonNode body;

  private RunnerFailed(String message, Kind kind, int status, JsonNode body, Throwable cause) {
    super(message, cause);
    this.kind = kind;
    this.status = status;
    this.body = body;
  }

  /**
   * @param message must not quote the Runner
   */
  public static RunnerFailed because(String message) {
    return because(message, null);
  }

  static RunnerFailed because(String message, Throwable cause) {
    return new RunnerFailed(message, Kind.OTHER, 0, Json.object(), cause);
  }

  static RunnerFailed timeout() {
    return new RunnerFailed("the runner timed out", Kind.TIMEOUT, 0, Json.object(), null);
  }

  static RunnerFailed unreachable(Throwable cause) {
    return new RunnerFailed("the runner is unreachable", Kind.UNREACHABLE, 0, Json.object(), cause);
  }

  /** From an HTTP error response. */
  public static RunnerFailed ofResponse(int status, JsonNode body) {
    // llama-server reports some client errors with status 500.
    return RefusalReason.read(body)
        .map(
            reason ->
                new RunnerFailed(
                    "the runner rejected the request: " + reason.sentence(),
                    Kind.OTHER,
                    BAD_REQUEST,
                    body,
                    null))
        .orElseGet(
            () ->
                new RunnerFailed(
                    "the runner returned status " + status, Kind.OTHER, status, body, null));
  }

  /** From an error event in a stream. */
  public static RunnerFailed ofEvent(JsonNode event) {
    if (event.path("error").asText().equals("runner-timeout")) {
      return new RunnerFailed("the runner timed out", Kind.TIMEOUT, 0, event, null);
    }
    int status = ContextExceeded.read(event).isPresent() ? BAD_REQUEST : 0;
    return new RunnerFailed(
        "the runner's stream ended with an error", Kind.OTHER, status, event, null);
  }

  /** The HTTP error status; 0 if there was none. */
  public int status() {
    return status;
  }

  public boolean isTimeout() {
    return kind == Kind.TIMEOUT;
  }

  /** Whether the Runner did not start the work, so that another one may be tried. */
  public boolean isRetryable() {
    return kind == Kind.UNREACHABLE || status == 429 || status == 503;
  }

  /** Present if the prompt is too long. */
  public Optional<ContextExceeded> contextExceeded() {
    return status == BAD_REQUEST ? ContextExceeded.read(body) : Optional.empty();
  }

  /** Why the request was rejected, if known. Safe to show to anyone. */
  public Optional<String> explanation() {
    return RefusalReason.read(body)
        .map(RefusalReason::sentence)
        .or(() -> contextExceeded().map(ContextExceeded::sentence));
  }

  /** The error code of the Runner contract; empty if there is none. */
  public String errorCode() {
    return body.path("error").asText();
  }

  /** The Runner's own error text, truncated. Only for the owner of the prompt. */
  public String errorText() {
    var text = new StringBuilder(errorCode());
    body.path("details").forEach(detail -> text.append(' ').append(detail.asText()));
    return text.length() > MAX_ERROR_CHARS
        ? text.substring(0, MAX_ERROR_CHARS) + "…"
        : text.toString();
  }
}
