package network.mandala.bridge.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import network.mandala.bridge.testing.Documented;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.http.Json;

/** What a browser sends to the console's host, which is localhost; the bridge's is 127.0.0.1. */
final class ConsoleClient {
  static final String ORIGIN = "http://localhost:8080";
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private final RunningBridge bridge;
  private final Documented documented;

  ConsoleClient(RunningBridge bridge) {
    this.bridge = bridge;
    documented = new Documented(Documented.read(send("GET", "/v2/openapi.json", null).body()));
  }

  /**
   * @param body null: none
   * @param headers names and values in turn
   */
  HttpResponse<byte[]> send(String method, String path, Object body, String... headers) {
    var request =
        HttpRequest.newBuilder(URI.create(bridge.url().replace("127.0.0.1", "localhost") + path))
            .timeout(Duration.ofMinutes(1))
            .method(
                method,
                HttpRequest.BodyPublishers.ofByteArray(
                    body == null ? new byte[0] : Json.bytes(body)));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray()).join();
  }

  /** A call of the page. Replies of the console's own routes are held against openapi.json. */
  JsonNode call(String token, String route, Object body, int status) {
    var parts = route.split(" ", 2);
    var reply =
        send(parts[0], parts[1], body, "origin", ORIGIN, "authorization", "Bearer " + token);
    var json = Documented.read(reply.body());
    assertThat(reply.statusCode()).as(route + ": " + json).isEqualTo(status);
    if (!parts[1].startsWith("/v2/pro")) {
      var path = parts[1].replaceFirst("(session|passkey)s/\\d+", "$1s/{$1}");
      var type = reply.headers().firstValue("content-type").orElseThrow();
      assertThat(documented.faults(parts[0], path, status, type, json)).isEmpty();
    }
    return json;
  }

  /** What {@code mandala console} does. */
  String linkCode(RunningBridge.Person person) {
    var link = person.client().send(person.client().post("/v2/sign-in/links", "{}"));
    assertThat(documented.faults("POST", "/v2/sign-in/links", 201, "application/json", link.body()))
        .isEmpty();
    var url = link.body().get("url").asText();
    assertThat(url).startsWith(ORIGIN + "/sign-in#code=");
    return url.replaceFirst(".*=", "");
  }

  /** Returns the token. */
  String signIn(RunningBridge.Person person) {
    return call("", "POST /v2/sign-in/link", Map.of("code", linkCode(person)), 201)
        .get("token")
        .asText();
  }

  /** Signs in again in the browser that has this token, and returns its new one. */
  String renew(RunningBridge.Person person, String token) {
    var body = Map.of("code", linkCode(person), "renews", token);
    return call("", "POST /v2/sign-in/link", body, 201).get("token").asText();
  }
}
