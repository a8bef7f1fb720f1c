package network.mandala.runtime.http;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import network.mandala.http.Json;
import network.mandala.http.sse.SseWriter;

/**
 * An HTTP response. One that the bridge signs needs a body: published clients hang on an empty one.
 *
 * @param headers by lowercase name, without those of the connection
 * @param stream if not null, replaces the body; it cannot be signed
 */
public record Reply(int status, Map<String, String> headers, byte[] body, Writer stream) {
  public Reply(int status, Map<String, String> headers, byte[] body) {
    this(status, headers, body, null);
  }

  public Reply {
    headers = Map.copyOf(headers);
  }

  /** Writes a streamed body; what it flushes is sent. It throws if the client has disconnected. */
  @FunctionalInterface
  public interface Writer {
    void writeTo(OutputStream out) throws IOException;
  }

  public static Reply of(int status, String contentType, String body) {
    return new Reply(
        status, Map.of("content-type", contentType), body.getBytes(StandardCharsets.UTF_8));
  }

  public static Reply text(int status, String text) {
    return of(status, "text/plain; charset=utf-8", text);
  }

  public static Reply ok(Object value) {
    return json(200, value);
  }

  public static Reply json(int status, Object value) {
    return new Reply(status, Map.of("content-type", "application/json"), Json.bytes(value));
  }

  /** Written as it comes, for callers whose reply is not signed. */
  public static Reply streamed(String mediaType, Writer stream) {
    return new Reply(200, Map.of("content-type", mediaType), new byte[0], stream);
  }

  /** Server-sent events, which proxies must not cache. */
  public static Reply events(Writer writer) {
    return streamed(SseWriter.CONTENT_TYPE, writer).with("cache-control", "no-store");
  }

  /** A JSON object with the single member {@code error}. */
  public static Reply error(int status, String error) {
    return json(status, Map.of("error", error));
  }

  public Reply with(String name, String value) {
    return with(Map.of(name, value));
  }

  public Reply with(Map<String, String> more) {
    var all = new LinkedHashMap<>(headers);
    all.putAll(more);
    return new Reply(status, all, body, stream);
  }
}
