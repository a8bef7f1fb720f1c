package network.mandala.network.interop;

import static network.mandala.network.interop.JsPeer.json;
import static network.mandala.network.message.MessageType.ACKNOWLEDGMENT;
import static network.mandala.network.message.MessageType.ANNOUNCE;
import static network.mandala.network.message.MessageType.JOB_CLAIM;
import static network.mandala.network.message.MessageType.PROVIDER;
import static network.mandala.network.message.MessageType.RECEIPT;
import static network.mandala.network.message.MessageType.WORK_OFFER;
import static network.mandala.p2p.testing.Hosts.PATIENCE;
import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import network.mandala.network.Timeouts;
import network.mandala.network.buyer.Buyer;
import network.mandala.network.buyer.Experience;
import network.mandala.network.buyer.Order;
import network.mandala.network.buyer.PurchaseListener;
import network.mandala.network.message.Announce;
import network.mandala.network.message.JobClaim;
import network.mandala.network.message.Message;
import network.mandala.network.message.MessageType;
import network.mandala.network.message.ProviderAnnouncement;
import network.mandala.network.message.Receipt;
import network.mandala.p2p.Host;
import network.mandala.p2p.testing.Hosts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A worker and a buyer with a peer on js-libp2p, which checks each message that it is asked for.
 */
class InteroperationIT {
  private static Hosts hosts;
  private static Provider provider;
  private static JsPeer js;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    hosts = new Hosts(folder);
    provider = Provider.start("ours", hosts.aHost());
    js = new JsPeer();
    js.join(provider.id(), provider.address());
  }

  @AfterAll
  static void stop() throws Exception {
    try (var _ = hosts;
        var _ = js;
        var _ = provider) {
      // Closes those that have started.
    }
  }

  @Test
  void identifiesItsProtocols() {
    var identity =
        eventually().until(() -> js.identityOf(provider.id()), it -> it.has("protocols"));

    assertThat(identity.get("protocolVersion").asText()).isEqualTo("/mvp-node/1.0.0");
    assertThat(identity.get("protocols"))
        .extracting(JsonNode::asText)
        .contains(
            "/meshsub/1.1.0", "/meshsub/1.0.0", "/ipfs/ping/1.0.0", JsPeer.QUERY, JsPeer.NEGOTIATE);
  }

  @Test
  void announcesItselfAndItsOffering() {
    var announce = js.awaitMessage(ANNOUNCE, provider.id(), _ -> true);
    var offering = js.awaitMessage(PROVIDER, provider.id(), _ -> true);

    assertThat(announce.get("available_models"))
        .extracting(JsonNode::asText)
        .containsExactly("uppercase");
    assertThat(offering.get("region").asText()).isEqualTo(Provider.REGION);
    assertThat(
            js.problems("announce", announce.deepCopy().put("queue_capacity", 11), provider.id()))
        .containsExactly("the signature is wrong");
    assertThat(js.problems("announce", announce.deepCopy().without("peer_id"), provider.id()))
        .containsExactly("data must have required property 'peer_id'");
  }

  @Test
  void hearsMessagesWithAndWithoutTheirOwnSignatures() {
    js.publish(ANNOUNCE, Bodies.announce(js.id()));
    js.publish(ANNOUNCE, js.sign(ANNOUNCE, Bodies.announce(js.id()).put("node_id", "signed")));
    js.publish(JOB_CLAIM, Bodies.claim("unsigned", js.id()));
    js.publish(JOB_CLAIM, js.sign(JOB_CLAIM, Bodies.claim("signed", js.id())));
    js.publish(RECEIPT, js.sign(RECEIPT, Bodies.receipt("theirs", Receipt.hashOf("x"))));
    js.publish(PROVIDER, js.sign(PROVIDER, Bodies.provider()));

    eventually()
        .untilAsserted(
            () -> {
              assertThat(heard(Announce.class))
                  .extracting(Announce::name)
                  .contains(js.id().text(), "signed");
              assertThat(heard(JobClaim.class))
                  .extracting(JobClaim::jobId)
                  .contains("unsigned", "signed");
              assertThat(heard(Receipt.class)).extracting(Receipt::jobId).contains("theirs");
              assertThat(heard(ProviderAnnouncement.class))
                  .extracting(it -> it.offering().region())
                  .contains(Provider.REGION);
              assertThat(ask("{\"type\": \"list_nodes\"}", "node_list").findValuesAsText("peer_id"))
                  .contains(provider.id().text(), js.id().text());
              assertThat(
                      ask("{\"type\": \"list_providers\"}", "provider_list")
                          .get("providers")
                          .findValuesAsText("name"))
                  .contains("ours", "js");
            });
  }

  @Test
  void claimsAndRunsAnOpenOfferAndIsAcknowledged() {
    js.publish(WORK_OFFER, Bodies.offer("open").put("input_data", "grüße"));

    var claim = awaitAbout("open", JOB_CLAIM);
    var receipt = awaitAbout("open", RECEIPT);
    var result = askAbout("open", "get_job_result", "job_result");
    var acknowledgment =
        js.sign(
            ACKNOWLEDGMENT,
            json("{}").put("timestamp", Bodies.now()).set("receipt", result.get("receipt")));
    js.publish(ACKNOWLEDGMENT, acknowledgment);
    eventually().until(() -> provider.peer().directory().reputations().containsKey(provider.id()));
    ask(
        json("{\"type\": \"acknowledge_job\"}").set("acknowledgment", acknowledgment).toString(),
        "job_acknowledged");

    assertThat(claim.get("price_satoshis").asLong()).isEqualTo(3);
    assertThat(result.get("output").asText()).isEqualTo("GRÜSSE");
    assertThat(receipt.get("outputs_hash").asText()).isEqualTo(Receipt.hashOf("GRÜSSE"));
    assertThat(provider.acknowledged()).extracting(it -> it.receipt().jobId()).contains("open");
  }

  @Test
  void takesThePromptOfASignedPrivateOfferByQuery() {
    js.publish(
        WORK_OFFER,
        js.sign(
            WORK_OFFER, Bodies.offer("private").put("input_hash", Receipt.hashOf("saltsecret"))));
    awaitAbout("private", JOB_CLAIM);

    ask(
        "{\"type\": \"submit_job\", \"job_id\": \"private\", \"input\": \"secret\", \"input_salt\": \"salt\"}",
        "job_submitted");

    assertThat(awaitAbout("private", RECEIPT).get("outputs_hash").asText())
        .isEqualTo(Receipt.hashOf("SECRET"));
  }

  @Test
  void answersTheQueriesAboutItself() {
    var info = ask("{\"type\": \"get_node_info\"}", "node_info");

    assertThat(info.get("peer_id").asText()).isEqualTo(provider.id().text());
    assertThat(js.problems("manifest", info.get("manifest"), provider.id())).isEmpty();
    assertThat(ask("{\"type\": \"ping\"}", "pong").get("timestamp").asLong()).isPositive();
    assertThat(ask("{\"type\": \"get_node_health\"}", "node_health").get("overall").asText())
        .isEqualTo("healthy");
    assertThat(
            ask("{\"type\": \"get_node_metrics\"}", "node_metrics")
                .get("network_bytes_received")
                .asLong())
        .isPositive();
  }

  @Test
  void answersTheQueriesAboutJobs() {
    var id =
        ask(
                "{\"type\": \"submit_job\", \"model\": \"uppercase\", \"input\": \"wait\"}",
                "job_submitted")
            .get("job_id")
            .asText();

    assertThat(askAbout(id, "get_job_status", "job_status").get("status").asText())
        .isEqualTo("pending");
    assertThat(
            ask("{\"type\": \"list_jobs\", \"filter\": {\"status\": \"pending\"}}", "job_list")
                .findValuesAsText("job_id"))
        .containsExactly(id);
    assertThat(askAbout(id, "cancel_job", "job_cancelled").get("success").asBoolean()).isTrue();
    assertThat(askAbout(id, "get_job_result", "job_result").get("status").asText())
        .isEqualTo("cancelled");
    assertThat(askAbout("unknown", "get_job_status", "error").get("code").asText())
        .isEqualTo("NOT_FOUND");
    assertThat(ask("{\"type\": \"dance\"}", "error").get("code").asText())
        .isEqualTo("UNSUPPORTED_QUERY");
  }

  @Test
  void readsAFrameOfOneMebibyteAndResetsALargerOne() {
    var ping = "{\"type\": \"ping\"}";
    var largest = ping + " ".repeat(Host.MAX_FRAME_BYTES - ping.length());

    assertThat(js.request(provider.id(), JsPeer.QUERY, largest).get("type").asText())
        .isEqualTo("pong");
    assertThatThrownBy(
            () -> js.request(provider.id(), JsPeer.QUERY, ping, Host.MAX_FRAME_BYTES + 1))
        .hasMessageContaining("StreamResetError");
  }

  @Test
  void negotiatesAVersion() {
    var request =
        """
        {"version": {"major": %1$d, "minor": 2, "patch": 0}, "node_id": "js", "timestamp": 1,
         "min_version": {"major": %1$d, "minor": 0, "patch": 0},
         "capabilities": {"encodings": ["cbor", "json"]}}""";

    var agreed = js.request(provider.id(), JsPeer.NEGOTIATE, request.formatted(1));
    var refused = js.request(provider.id(), JsPeer.NEGOTIATE, request.formatted(2));

    assertThat(agreed.get("agreed_version"))
        .isEqualTo(json("{\"major\": 1, \"minor\": 0, \"patch\": 0}"));
    assertThat(agreed.get("agreed_encoding").asText()).isEqualTo("json");
    assertThat(refused.get("success").asBoolean()).isFalse();
  }

  @Test
  void buysFromAPeerThatNeitherNegotiatesNorAnswersLibp2pPings() throws Exception {
    var queries = new CopyOnWriteArrayList<ObjectNode>();
    js.serve(
        JsPeer.QUERY,
        query -> {
          queries.add(query);
          return switch (query.get("type").asText()) {
            case "ping" -> json("{\"type\": \"pong\", \"timestamp\": 1}");
            case "submit_job" -> json("{\"type\": \"job_submitted\", \"status\": \"pending\"}");
            case "get_job_result" -> {
              js.publish(
                  RECEIPT,
                  js.sign(
                      RECEIPT,
                      Bodies.receipt(query.get("job_id").asText(), Receipt.hashOf("from js"))));
              yield json(
                  "{\"type\": \"job_result\", \"status\": \"completed\", \"output\": \"from js\"}");
            }
            default ->
                json("{\"type\": \"error\", \"code\": \"UNSUPPORTED_QUERY\", \"message\": \"no\"}");
          };
        });
    var peer = Provider.join(hosts.aHost().listening().dialing(js.address()));
    js.awaitMesh(peer.id());
    var buyer =
        new Buyer(peer, new Timeouts(Duration.ofSeconds(3), PATIENCE), _ -> Experience.NONE);

    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var purchase =
          threads.submit(
              () ->
                  buyer.buy(
                      new Order("js-only", "a secret", 7, 16, PATIENCE), PurchaseListener.NONE));
      var offer = js.awaitMessage(WORK_OFFER, peer.id(), _ -> true);
      js.publish(JOB_CLAIM, Bodies.claim(offer.get("job_id").asText(), js.id()));

      assertThat(purchase.get().output()).isEqualTo("from js");
      assertThat(offer.toString()).doesNotContain("a secret");
    }
    assertThat(queries)
        .filteredOn(query -> query.has("input"))
        .extracting(query -> query.get("input").asText())
        .containsExactly("a secret");
    var acknowledgment = js.awaitMessage(ACKNOWLEDGMENT, peer.id(), _ -> true);
    assertThat(js.problems("receipt", acknowledgment.get("receipt"), js.id())).isEmpty();
  }

  private static <T extends Message> List<T> heard(Class<T> type) {
    return provider.heard().stream()
        .filter(it -> it.author().equals(js.id()) && type.isInstance(it))
        .map(type::cast)
        .toList();
  }

  private static ObjectNode awaitAbout(String jobId, MessageType type) {
    return js.awaitMessage(type, provider.id(), body -> body.get("job_id").asText().equals(jobId));
  }

  private static ObjectNode askAbout(String jobId, String type, String responseType) {
    return ask(json("{}").put("type", type).put("job_id", jobId).toString(), responseType);
  }

  private static ObjectNode ask(String query, String responseType) {
    var response = js.query(provider.id(), query);
    assertThat(response.get("type").asText()).as("%s", response).isEqualTo(responseType);
    return response;
  }
}
