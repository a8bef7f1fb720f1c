package network.mandala.tenant.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import network.mandala.http.Json;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;

/** The resources of a bridge, for whom a key belongs to. */
public final class BridgeClient implements AutoCloseable {
  private static final byte[] NOTHING = {};
  private static final Duration UPLOAD = Duration.ofHours(2);
  private static final int FIRST_ERROR = 400;
  private static final int RATE_LIMIT_RETRIES = 5;

  private final BridgeUrl url;
  private final BridgeConnection client;

  public BridgeClient(BridgeUrl url, BridgeConnection client) {
    this.url = url;
    this.client = client;
  }

  /** Where it is. */
  public String url() {
    return url.toString();
  }

  /** Who asks. */
  public String identityKey() {
    return client.caller();
  }

  /**
   * A path of words and names of others.
   *
   * @param segments each is encoded
   */
  public static String path(String... segments) {
    var path = new StringBuilder("/v2");
    for (String segment : segments) {
      path.append('/')
          .append(URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20"));
    }
    return path.toString();
  }

  public JsonNode get(String target) {
    return succeeded(send("GET", target, Map.of(), NOTHING, true));
  }

  /** All items of a list, page by page. */
  public List<JsonNode> all(String target) {
    var items = new ArrayList<JsonNode>();
    var next = Optional.<String>empty();
    do {
      var page = page(target + (target.contains("?") ? "&" : "?") + "limit=200", next);
      page.path("items").forEach(items::add);
      next = Optional.ofNullable(page.path("nextCursor").textValue());
    } while (next.isPresent());
    return items;
  }

  private JsonNode page(String target, Optional<String> cursor) {
    return get(target + cursor.map(text -> "&cursor=" + text).orElse(""));
  }

  /** Said again after a broken connection, it is still done once. */
  public JsonNode post(String target, Object body) {
    return succeeded(
        send(
            "POST",
            target,
            Map.of("x-bsv-idempotency-key", UUID.randomUUID().toString()),
            Json.bytes(body),
            true));
  }

  /** Not said again after a broken connection: the bridge may have done it. */
  public JsonNode postOnce(String target, Object body) {
    return succeeded(send("POST", target, Map.of(), Json.bytes(body), false));
  }

  public JsonNode put(String target, Object body) {
    return succeeded(send("PUT", target, Map.of(), Json.bytes(body), true));
  }

  public JsonNode delete(String target) {
    return succeeded(send("DELETE", target, Map.of(), NOTHING, true));
  }

  /**
   * Sends a file to an address that the bridge gave, and that is its own permission.
   *
   * @param target absolute
   */
  public void upload(String target, long size, Supplier<InputStream> content) {
    try {
      var reply =
          client.plain(
              HttpRequest.newBuilder(own(target))
                  .timeout(UPLOAD)
                  .header("content-type", "application/octet-stream")
                  .POST(
                      HttpRequest.BodyPublishers.fromPublisher(
                          HttpRequest.BodyPublishers.ofInputStream(content), size))
                  .build(),
              HttpResponse.BodyHandlers.ofByteArray());
      if (reply.statusCode() >= FIRST_ERROR) {
        succeeded(new BridgeConnection.Answer(reply.statusCode(), reply.body()));
      }
    } catch (IOException e) {
      throw new TenantError(
          ErrorCode.UNAVAILABLE, "the upload to " + url + " broke off: " + e.getMessage(), e);
    }
  }

  /**
   * What happens, as it happens.
   *
   * @param target absolute, as the bridge gave it
   * @param last name of the last event that was seen; empty: none
   * @param timeout until the first event
   */
  public BridgeEvents events(String target, String last, Duration timeout) {
    var request =
        HttpRequest.newBuilder(own(target))
            .timeout(timeout.plusSeconds(1))
            .header("accept", "text/event-stream");
    if (!last.isEmpty()) {
      request.header("last-event-id", last);
    }
    try {
      var reply = client.plain(request.build(), HttpResponse.BodyHandlers.ofInputStream());
      return new BridgeEvents(
          reply.statusCode() < FIRST_ERROR ? reply.body() : InputStream.nullInputStream());
    } catch (IOException e) {
      return new BridgeEvents(InputStream.nullInputStream());
    }
  }

  /** What a person sends goes to the bridge that they named. */
  private URI own(String target) {
    return url.resolve(URI.create(target).getRawPath() + query(URI.create(target)));
  }

  private static String query(URI target) {
    return target.getRawQuery() == null ? "" : "?" + target.getRawQuery();
  }

  void download(String target, OutputStream out) {
    try {
      var reply =
          client.plain(
              HttpRequest.newBuilder(own(target)).timeout(UPLOAD).build(),
              HttpResponse.BodyHandlers.ofInputStream());
      try (var in = reply.body()) {
        if (reply.statusCode() >= FIRST_ERROR) {
          succeeded(new BridgeConnection.Answer(reply.statusCode(), in.readNBytes(1 << 16)));
        }
        in.transferTo(out);
      }
    } catch (IOException e) {
      throw new TenantError(
          ErrorCode.UNAVAILABLE, "the download from " + url + " broke off: " + e.getMessage(), e);
    }
  }

  /** A request over the rate limit was not carried out, so it is safe to repeat. */
  private BridgeConnection.Answer send(
      String method, String target, Map<String, String> headers, byte[] body, boolean repeatable) {
    var answer = client.send(method, target, headers, body, repeatable);
    for (int i = 0;
        i < RATE_LIMIT_RETRIES && answer.status() == ErrorCode.RATE_LIMITED.status();
        i++) {
      LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
      answer = client.send(method, target, headers, body, repeatable);
    }
    return answer;
  }

  private JsonNode succeeded(BridgeConnection.Answer answer) {
    JsonNode body;
    try {
      body = Json.PLAIN.readTree(answer.body());
    } catch (IOException e) {
      throw new TenantError(
          ErrorCode.UNAVAILABLE,
          url + " did not answer with JSON: does it run another version of Mandala?",
          e);
    }
    if (answer.status() >= FIRST_ERROR) {
      var code = ErrorCode.of(answer.status());
      if (code == ErrorCode.NOT_FOUND && words(body).equals("Not found")) {
        throw new TenantError(
            ErrorCode.NOT_OFFERED,
            url
                + " runs an older Mandala that lacks this operation: ask the provider to upgrade, or use the command line of its version");
      }
      boolean isAboutAccess = code == ErrorCode.UNAUTHENTICATED || code == ErrorCode.FORBIDDEN;
      throw new TenantError(
          code,
          isAboutAccess
              ? "the bridge refused (%d): %s".formatted(answer.status(), words(body))
              : words(body));
    }
    return body;
  }

  private static String words(JsonNode problem) {
    for (var name : new String[] {"detail", "error", "description", "title"}) {
      if (problem.path(name).isTextual()) {
        var reference = problem.path("reference").asText();
        return problem.get(name).textValue()
            + (reference.isEmpty() ? "" : " (reference " + reference + ")");
      }
    }
    return "it did not say why";
  }

  @Override
  public void close() {
    client.close();
  }
}
