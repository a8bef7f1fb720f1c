package network.mandala.network.testing;

import static network.mandala.network.interop.JsPeer.json;
import static network.mandala.network.message.MessageType.ACKNOWLEDGMENT;
import static network.mandala.network.message.MessageType.ANNOUNCE;
import static network.mandala.network.message.MessageType.JOB_CLAIM;
import static network.mandala.network.message.MessageType.PROVIDER;
import static network.mandala.network.message.MessageType.RECEIPT;
import static network.mandala.network.message.MessageType.WORK_OFFER;
import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import network.mandala.network.interop.JsPeer;
import network.mandala.network.message.MessageType;
import network.mandala.network.message.Receipt;
import network.mandala.p2p.Host;
import network.mandala.p2p.PeerId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * A provider between two peers on js-libp2p, which check each message that they are asked for. The
 * provider serves the model {@code tiny}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class ProviderContract {
  /** The payer. It finds the provider at the address that this has announced. */
  protected JsPeer js;

  /** The provider's bootstrap peer. It hears the payer only through the provider. */
  protected JsPeer observer;

  protected PeerId provider;

  /** Starts the provider. */
  @FunctionalInterface
  protected interface Launcher {
    PeerId start(String bootstrapAddress) throws Exception;
  }

  /** Lets a job that was submitted run to its end. */
  protected void complete(String jobId) {}

  /** Keeps jobs from ending until the result is closed. */
  protected AutoCloseable holdJobs() throws Exception {
    return () -> {};
  }

  /** Lets a job end that was told to. */
  protected void confirmCancellation(String jobId) {}

  /**
   * Call it before all tests.
   *
   * @param prefix goes before the peers' commands, to enter a network namespace
   */
  protected final void connect(List<String> prefix, Launcher launcher) throws Exception {
    Callable<JsPeer> aPeer = () -> new JsPeer(prefix, "127.0.0.1", JsPeer.Discovery.NONE);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var payer = threads.submit(() -> js = aPeer.call());
      observer = aPeer.call();
      provider = launcher.start(observer.address());
      payer.get();
    }
    var announce =
        observer.awaitMessage(ANNOUNCE, provider, it -> !it.get("available_models").isEmpty());
    js.join(provider, announce.at("/addresses/0").asText());
    observer.awaitMesh(provider);
  }

  @AfterAll
  final void stopPeers() {
    try (var _ = js;
        var _ = observer) {
      // Closes those that have started.
    }
  }

  @Test
  void announcesItselfAndItsOffering() {
    var announce = js.awaitMessage(ANNOUNCE, provider, _ -> true);
    var offering = js.awaitMessage(PROVIDER, provider, _ -> true);

    assertThat(announce.get("available_models"))
        .extracting(JsonNode::asText)
        .containsExactly("tiny");
    assertThat(offering.get("models").findValuesAsText("id")).containsExactly("tiny");
    assertThat(js.problems("announce", announce.deepCopy().put("queue_capacity", 1234), provider))
        .containsExactly("the signature is wrong");
    assertThat(js.problems("announce", announce.deepCopy().without("peer_id"), provider))
        .containsExactly("data must have required property 'peer_id'");
  }

  @Test
  void acceptsAndForwardsEveryTypeOfMessage() {
    var receipt = js.sign(RECEIPT, Bodies.receipt("theirs", Receipt.hashOf("x")));

    assertForwarded(ANNOUNCE, Bodies.announce(js.id()));
    assertForwarded(ANNOUNCE, js.sign(ANNOUNCE, Bodies.announce(js.id()).put("node_id", "signed")));
    assertForwarded(WORK_OFFER, Bodies.offer("unsigned").put("model", "other"));
    assertForwarded(WORK_OFFER, js.sign(WORK_OFFER, Bodies.offer("signed").put("model", "other")));
    assertForwarded(JOB_CLAIM, Bodies.claim("unsigned", js.id()));
    assertForwarded(JOB_CLAIM, js.sign(JOB_CLAIM, Bodies.claim("signed", js.id())));
    assertForwarded(RECEIPT, receipt);
    assertForwarded(ACKNOWLEDGMENT, acknowledgment(receipt));
    assertForwarded(PROVIDER, js.sign(PROVIDER, Bodies.provider()));

    assertThat(ask("{\"type\": \"list_nodes\"}", "node_list").findValuesAsText("peer_id"))
        .contains(provider.text(), js.id().text());
    assertThat(ask("{\"type\": \"list_providers\"}", "provider_list").findValuesAsText("region"))
        .contains(Bodies.REGION);
    assertThat(
            ask("{\"type\": \"list_sightings\"}", "sighting_list")
                .get("first_seen")
                .path(js.id().text())
                .asLong())
        .isPositive();
  }

  @Test
  void claimsAndRunsAnOpenOfferAndIsAcknowledged() {
    js.publish(WORK_OFFER, offer("open").put("input_data", "grüße"));
    var claim = awaitAbout("open", JOB_CLAIM);
    eventually().until(() -> js.query(provider, about("open", "get_job_status")).has("status"));
    complete("open");

    var receipt = awaitAbout("open", RECEIPT);
    var result = ask(about("open", "get_job_result"), "job_result");
    assertThat(result.get("output").asText()).isNotEmpty();
    assertThat(receipt.get("outputs_hash").asText())
        .isEqualTo(Receipt.hashOf(result.get("output").asText()));
    assertThat(receipt.get("cost_satoshis").asLong())
        .isLessThanOrEqualTo(claim.get("price_satoshis").asLong());

    var acknowledgment = acknowledgment(result.get("receipt"));
    assertForwarded(ACKNOWLEDGMENT, acknowledgment);
    assertThat(
            ask("{\"type\": \"list_providers\"}", "provider_list").findValuesAsText("receipt_id"))
        .containsExactly(receipt.get("receipt_id").asText());
    ask(
        json("{\"type\": \"acknowledge_job\"}").set("acknowledgment", acknowledgment).toString(),
        "job_acknowledged");
  }

  @Test
  void takesThePromptOfASignedPrivateOfferByQuery() {
    js.publish(
        WORK_OFFER,
        js.sign(WORK_OFFER, offer("private").put("input_hash", Receipt.hashOf("saltsecret"))));
    awaitAbout("private", JOB_CLAIM);

    ask(
        "{\"type\": \"submit_job\", \"job_id\": \"private\", \"input\": \"secret\", \"input_salt\": \"salt\"}",
        "job_submitted");
    complete("private");

    assertThat(awaitAbout("private", RECEIPT).get("outputs_hash").asText())
        .isEqualTo(
            Receipt.hashOf(
                ask(about("private", "get_job_result"), "job_result").get("output").asText()));
  }

  @Test
  void answersTheQueriesAboutItself() {
    var info = ask("{\"type\": \"get_node_info\"}", "node_info");

    assertThat(info.get("peer_id").asText()).isEqualTo(provider.text());
    assertThat(js.problems("manifest", info.get("manifest"), provider)).isEmpty();
    assertThat(ask("{\"type\": \"ping\"}", "pong").get("timestamp").asLong()).isPositive();
    assertThat(ask("{\"type\": \"get_node_health\"}", "node_health").at("/model/status").asText())
        .isEqualTo("healthy");
    assertThat(
            ask("{\"type\": \"get_node_metrics\"}", "node_metrics")
                .get("memory_usage_bytes")
                .asLong())
        .isPositive();
  }

  @Test
  void answersTheQueriesAboutJobs() throws Exception {
    String id;
    try (var _ = holdJobs()) {
      id =
          ask(
                  "{\"type\": \"submit_job\", \"model\": \"tiny\", \"input\": \"wait\"}",
                  "job_submitted")
              .get("job_id")
              .asText();

      assertThat(ask(about(id, "get_job_status"), "job_status").get("status").asText())
          .isIn("pending", "running");
      assertThat(
              ask("{\"type\": \"list_jobs\", \"filter\": {\"limit\": 1}}", "job_list")
                  .findValuesAsText("job_id"))
          .containsExactly(id);
      assertThat(ask(about(id, "cancel_job"), "job_cancelled").get("success").asBoolean()).isTrue();
    }
    confirmCancellation(id);

    eventually()
        .until(
            () -> ask(about(id, "get_job_result"), "job_result").get("status").asText(),
            "cancelled"::equals);
    assertThat(
            ask("{\"type\": \"list_jobs\", \"filter\": {\"status\": \"cancelled\"}}", "job_list")
                .findValuesAsText("job_id"))
        .containsExactly(id);
    assertThat(ask(about("unknown", "get_job_status"), "error").get("code").asText())
        .isEqualTo("NOT_FOUND");
    assertThat(ask("{\"type\": \"dance\"}", "error").get("code").asText())
        .isEqualTo("UNSUPPORTED_QUERY");
  }

  @Test
  void identifiesItsProtocols() {
    var identity = eventually().until(() -> js.identityOf(provider), it -> it.has("protocols"));

    assertThat(identity.get("protocolVersion").asText()).isEqualTo("/mvp-node/1.0.0");
    assertThat(identity.get("protocols"))
        .extracting(JsonNode::asText)
        .contains(
            "/meshsub/1.1.0", "/meshsub/1.0.0", "/ipfs/ping/1.0.0", JsPeer.QUERY, JsPeer.NEGOTIATE);
  }

  @Test
  void readsAFrameOfOneMebibyteAndResetsALargerOne() {
    var ping = "{\"type\": \"ping\"}";
    var largest = ping + " ".repeat(Host.MAX_FRAME_BYTES - ping.length());

    assertThat(js.request(provider, JsPeer.QUERY, largest).get("type").asText()).isEqualTo("pong");
    assertThatThrownBy(() -> js.request(provider, JsPeer.QUERY, ping, Host.MAX_FRAME_BYTES + 1))
        .hasMessageContaining("StreamResetError");
  }

  @Test
  void negotiatesAVersion() {
    var request =
        """
        {"version": {"major": %1$d, "minor": 2, "patch": 0}, "node_id": "js", "timestamp": 1,
         "min_version": {"major": %1$d, "minor": 0, "patch": 0},
         "capabilities": {"encodings": ["cbor", "json"]}}""";

    var agreed = js.request(provider, JsPeer.NEGOTIATE, request.formatted(1));
    var refused = js.request(provider, JsPeer.NEGOTIATE, request.formatted(2));

    assertThat(agreed.get("agreed_version"))
        .isEqualTo(json("{\"major\": 1, \"minor\": 0, \"patch\": 0}"));
    assertThat(agreed.get("agreed_encoding").asText()).isEqualTo("json");
    assertThat(refused.get("success").asBoolean()).isFalse();
  }

  /** A peer forwards only what it has validated. */
  private void assertForwarded(MessageType type, ObjectNode body) {
    js.publish(type, body);
    var sent = json(body.deepCopy().put("type", type.word()).toString());
    eventually().untilAsserted(() -> assertThat(observer.messages(type, js.id())).contains(sent));
  }

  private static ObjectNode offer(String jobId) {
    return Bodies.offer(jobId).put("max_tokens", 8);
  }

  private ObjectNode acknowledgment(JsonNode receipt) {
    return js.sign(
        ACKNOWLEDGMENT, json("{}").put("timestamp", Bodies.now()).set("receipt", receipt));
  }

  private ObjectNode awaitAbout(String jobId, MessageType type) {
    return js.awaitMessage(type, provider, body -> body.get("job_id").asText().equals(jobId));
  }

  private static String about(String jobId, String type) {
    return json("{}").put("type", type).put("job_id", jobId).toString();
  }

  private ObjectNode ask(String query, String responseType) {
    var response = js.query(provider, query);
    assertThat(response.get("type").asText()).as("%s", response).isEqualTo(responseType);
    return response;
  }
}
