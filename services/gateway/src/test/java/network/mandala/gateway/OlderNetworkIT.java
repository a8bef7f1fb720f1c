package network.mandala.gateway;

import static network.mandala.gateway.testing.Calls.CLIENT;
import static network.mandala.gateway.testing.Calls.NODE;
import static network.mandala.gateway.testing.Calls.ROUTER;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import network.mandala.bridge.testing.NodeProgram;
import network.mandala.gateway.testing.Calls;
import network.mandala.gateway.testing.PlayGateway;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Relay, router and administrator are published packages of npm: they say what is good. */
class OlderNetworkIT {
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private static NodeProgram peer;
  private static int port;

  @BeforeAll
  static void start() throws IOException {
    Assumptions.assumeTrue(NodeProgram.isAvailable(), "there is no Node.js on this machine");
    peer = NodeProgram.ofModule("gateway", "relay.mjs");
    port = ask(Map.of("op", "listen")).path("port").asInt();
  }

  @AfterAll
  static void stop() {
    if (peer != null) {
      peer.close();
    }
  }

  @Test
  void relayAndRouterReceiveTheCapabilities() throws IOException {
    try (var gateway =
        PlayGateway.start(
            mysql.settings(),
            NODE,
            PlayGateway.mock(
                Map.of(
                    "router.allow", ROUTER.publicKey().text(),
                    "router.endpoint", "http://127.0.0.1:" + port,
                    "relays.publish", "true",
                    "relays.bootstrap", "none",
                    "relays.aggregators", "http://localhost:" + port + "/relays.json",
                    "relays.privateAddresses", "[127.0.0.0/8, '::1/128']",
                    "relays.count", "1")))) {
      var told = ask(Map.of("op", "event"));
      var event = told.path("event");

      assertThat(told.path("good").asBoolean()).as(told.toString()).isTrue();
      assertThat(event.path("kind").asInt()).isEqualTo(30020);
      assertThat(event.path("tags"))
          .extracting(tag -> tag.path(0).asText())
          .containsExactly("d", "t", "v", "msg", "exp");
      var content = Calls.json(event.path("content").asText());
      assertThat(content.at("/capabilities/0/modelId").asText()).isEqualTo("mock-model");
      assertThat(content.at("/manifest/relay_discovery/relays/0/url").asText())
          .isEqualTo("ws://localhost:" + port + "/");

      JsonNode posted;
      do {
        posted = ask(Map.of("op", "manifest"));
        assertThat(posted.path("good").asBoolean()).as(posted.toString()).isTrue();
      } while (posted.at("/manifest/relay_discovery").isNull());
      // Which covers all the rest.
      assertThat(posted.at("/manifest/signature"))
          .isEqualTo(Calls.json(gateway.get("/manifest").body()).path("signature"));
      assertThat(posted.at("/manifest/limits/max_concurrency").asInt()).isEqualTo(4);
      assertThat(gateway.get("/metrics").body())
          .contains("node_relay_events_total{result=\"accepted\"} 1")
          .contains("node_manifests_total{result=\"accepted\"}");
    }
  }

  @Test
  void anAdministratorNeedsNothingButNostrTools() throws IOException {
    // The address is signed, so it must be known before: behind an Ingress it is.
    int free;
    try (var socket = new java.net.ServerSocket(0)) {
      free = socket.getLocalPort();
    }
    var url = "http://127.0.0.1:" + free;
    try (var gateway =
        PlayGateway.start(
            mysql.settings(),
            NODE,
            PlayGateway.mock(
                Map.of(
                    "http.port", Integer.toString(free),
                    "router.allow", ROUTER.publicKey().text(),
                    "admin.endpoint", url,
                    "admin.keys", CLIENT.publicKey().text())))) {
      assertThat(gateway.url()).isEqualTo(url);
      var lists =
          Map.of(
              "allow", List.of(CLIENT.publicKey().text()),
              "follow", List.of(),
              "mute", List.of(),
              "block", List.of());

      assertThat(admin("PUT", url + "/admin/routers", lists).path("status").asInt()).isEqualTo(200);
      assertThat(admin("GET", url + "/admin/routers", null).at("/body/allow/0").asText())
          .isEqualTo(CLIENT.publicKey().text());
    }
  }

  private static JsonNode admin(String method, String url, Object body) throws IOException {
    var key = "%064x".formatted(5);
    return ask(
        body == null
            ? Map.of("op", "admin", "method", method, "url", url, "key", key)
            : Map.of("op", "admin", "method", method, "url", url, "key", key, "body", body));
  }

  private static JsonNode ask(Map<String, ?> question) throws IOException {
    peer.write(question);
    return peer.read();
  }
}
