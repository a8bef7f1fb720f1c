package network.mandala.gateway;

import static network.mandala.gateway.testing.Calls.CLIENT;
import static network.mandala.gateway.testing.Calls.NODE;
import static network.mandala.gateway.testing.Calls.ROUTER;
import static network.mandala.gateway.testing.Calls.ask;
import static network.mandala.gateway.testing.Calls.json;
import static network.mandala.gateway.testing.Calls.signed;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import network.mandala.gateway.testing.FullGateway;
import network.mandala.gateway.testing.PlayGateway;
import network.mandala.gateway.testing.PlayPeer;
import network.mandala.gateway.testing.PlayPeer.Says;
import network.mandala.identity.fedai.Envelope;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A gateway that has no place passes calls on; the peer is another gateway, or one that lies. */
class OffloadIT {
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  private static final EnvelopePrivateKey PEER = PlayPeer.KEY;
  private static final String UNAVAILABLE = "{\"error\":\"offload-unavailable\"}";

  private static PlayGateway peer;

  @BeforeAll
  static void startPeer() {
    peer =
        PlayGateway.start(
            mysql.another(),
            PEER,
            PlayGateway.mock(Map.of("router.allow", NODE.publicKey().text(), "node.id", "node-2")));
  }

  @AfterAll
  static void stopPeer() {
    peer.close();
  }

  @Test
  void theGatewaySignsAPeersResponseWithItsEnvelopesAsEvidence() {
    try (var full = full(Map.of(PEER, peer.url()))) {
      var payload = ask("hello");

      var answer = full.gateway().post("/infer", signed(payload));

      assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
      var reply = json(answer.body());
      for (var part : List.of("response", "metering")) {
        var ours = Envelope.parse(reply.path(part).toString());
        assertThat(ours.isSignedBy(NODE.publicKey())).isTrue();
        assertThat(json(ours.payload()).path("requestId")).isEqualTo(payload.path("requestId"));
        var theirs = Envelope.parse(reply.at("/metering/payload/offloaded").path(part).toString());
        assertThat(theirs.isSignedBy(PEER.publicKey())).isTrue();
      }
      assertThat(reply.at("/response/payload/output").asText()).isEqualTo("mock-response:hello");
      assertThat(reply.at("/metering/payload/nodeId").asText()).isEqualTo("node-1");
      assertThat(reply.at("/metering/payload/offloaded/metering/payload/nodeId").asText())
          .isEqualTo("node-2");
      assertThat(offloads(full, "answered")).isTrue();
    }
  }

  @Test
  void aStreamIsForwarded() {
    try (var full = full(Map.of(PEER, peer.url()))) {
      var events = full.gateway().post("/infer/stream", signed(ask("hello"))).body().split("\n\n");

      assertThat(events).hasSize(3);
      assertThat(events[0]).startsWith("event: chunk").contains("\"delta\":\"mock-response:\"");
      assertThat(events[1]).startsWith("event: chunk").contains("\"delta\":\"hello\"");
      var last = json(events[2].substring(events[2].indexOf('{')));
      assertThat(events[2]).startsWith("event: final");
      assertThat(Envelope.parse(last.path("response").toString()).isSignedBy(NODE.publicKey()))
          .isTrue();
    }
  }

  @Test
  void aLocalSlotIsPreferred() {
    try (var full = full(Map.of(PEER, peer.url()))) {
      full.free();

      var answer = full.gateway().post("/infer", signed(ask("hello")));

      assertThat(json(answer.body()).at("/response/payload/output").asText()).isEqualTo("held");
    }
  }

  @Test
  void aPeerThatIsDownIsPassedOver() {
    var gone = new PlayPeer(call -> new Says(200, ""));
    gone.close();
    try (var full = full(Map.of(CLIENT, gone.url(), PEER, peer.url()))) {
      assertThat(full.gateway().post("/infer", signed(ask("hello"))).statusCode()).isEqualTo(200);
      assertThat(offloads(full, "unreachable")).isTrue();
    }
  }

  @Test
  void aPeerThatIsFullTooIsNotAsked() {
    try (var other = new FullGateway(mysql.another(), PEER, Map.of(), Map.of());
        var full = full(Map.of(PEER, other.gateway().url()))) {
      assertRefused(full, ask("hello"));
      assertThat(offloads(full, "full")).isTrue();
    }
  }

  @Test
  void aCallThatWasPassedOnGoesNoFurther() {
    try (var full = full(Map.of(PEER, peer.url()))) {
      var call = ask("hello");
      call.putObject("metadata").put("offloadedBy", "node-3");

      assertRefused(full, call);
    }
  }

  /** Older nodes do not say that they pass a call on: it comes from the peer, or round a ring. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCallThatComesBackGoesNoFurther(boolean ofPeer) {
    var here = new FullGateway[1];
    Function<ObjectNode, Says> back =
        call -> {
          call.remove("metadata");
          var answer = here[0].gateway().post("/infer", signed(call, ofPeer ? PEER : CLIENT));
          return new Says(answer.statusCode(), answer.body());
        };
    try (var older = new PlayPeer(back);
        var full = full(Map.of(PEER, older.url()))) {
      here[0] = full;

      assertRefused(full, ask("hello"));
      assertThat(older.calls()).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "302, failed",
    "400, refused",
    "401, not-allowed",
    "402, payment-required",
    "500, failed",
    "503, full",
    "200, invalid"
  })
  void aPeerThatDoesNotAnswerIsCountedByItsReason(int status, String result) {
    try (var other = new PlayPeer(call -> new Says(status, "{}"));
        var full = full(Map.of(PEER, other.url()))) {
      assertRefused(full, ask("hello"));
      assertThat(offloads(full, result)).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "true, true, true, 200",
    "false, true, true, 503",
    "true, false, true, 503",
    "true, true, false, 503"
  })
  void whatAPeerAnswersCountsIfItSignedBothPartsForThisCall(
      boolean sameCall, boolean response, boolean metering, int status) {
    Function<ObjectNode, Says> lies =
        call -> {
          var id = sameCall ? call.path("requestId").asText() : "another";
          var answer = PlayPeer.answer(id, response ? PEER : ROUTER, metering ? PEER : ROUTER);
          // It says that it is the peer's, whoever signed it.
          return new Says(200, answer.replace(ROUTER.publicKey().text(), PEER.publicKey().text()));
        };
    try (var other = new PlayPeer(lies);
        var full = full(Map.of(PEER, other.url()))) {
      assertThat(full.gateway().post("/infer", signed(ask("hello"))).statusCode())
          .isEqualTo(status);
    }
  }

  /** What was sent is what was signed, or it is not charged. */
  @Test
  void aStreamThatWasNotSignedEndsWithAnError() {
    Function<ObjectNode, Says> lies =
        call ->
            new Says(
                200,
                "data: {\"delta\":\"other\"}\n\ndata: %s\n\n"
                    .formatted(PlayPeer.answer(call.path("requestId").asText(), PEER, PEER)));
    try (var other = new PlayPeer(lies);
        var full = full(Map.of(PEER, other.url()))) {
      assertThat(full.gateway().post("/infer/stream", signed(ask("hello"))).body())
          .contains("\"delta\":\"other\"")
          .endsWith("event: error\ndata: {\"error\":\"internal-error\"}\n\n");
    }
  }

  private static FullGateway full(Map<EnvelopePrivateKey, String> peers) {
    return new FullGateway(mysql.settings(), NODE, peers, Map.of());
  }

  private static void assertRefused(FullGateway full, ObjectNode call) {
    var answer = full.gateway().post("/infer", signed(call));
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(503);
    assertThat(answer.body()).isEqualTo(UNAVAILABLE);
  }

  private static boolean offloads(FullGateway full, String result) {
    return full.gateway()
        .get("/metrics")
        .body()
        .contains("node_offloads_total{peer=\"127.0.0.1\",result=\"" + result + "\"} 1.0");
  }
}
