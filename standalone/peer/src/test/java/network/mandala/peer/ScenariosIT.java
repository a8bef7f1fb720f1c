package network.mandala.peer;

import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mandala.http.Json;
import network.mandala.network.Timeouts;
import network.mandala.network.buyer.Buyer;
import network.mandala.network.buyer.Experience;
import network.mandala.network.buyer.Order;
import network.mandala.network.buyer.PurchaseListener;
import network.mandala.network.message.Announce;
import network.mandala.network.message.Receipt;
import network.mandala.p2p.testing.Lan;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The older node's commands, word for word. Their fixed ports are those of a network namespace. */
class ScenariosIT {
  private static final String FIRST = "/ip4/127.0.0.1/tcp/4001";

  private Peers peers;
  private Lan.Machine machine;

  @BeforeEach
  void aMachine(@TempDir Path folder) throws IOException {
    peers = new Peers(folder);
    machine = peers.addMachine();
  }

  @AfterEach
  void stop() {
    if (peers != null) {
      peers.close();
    }
  }

  @Test
  void twoWorkersJoinABootstrapPeerEvenOneThatStartsBeforeIt() throws Exception {
    var early =
        start("mvp-node --node-id worker1 --port 4002 --bootstrap " + FIRST)
            .awaitLog("Error: Failed to dial bootstrap peer");
    var bootstrap =
        start("mvp-node --node-id bootstrap --port 4001")
            .awaitLog("bootstrap is running in bootstrap mode");
    var late = start("mvp-node --node-id worker2 --port 4003 --bootstrap " + FIRST);
    var samePort = start("RAIS start --port 4001");
    var sameName = start("mvp-node --node-id bootstrap");

    late.awaitLog("worker2 is running in client mode").awaitLog("Health check");
    bootstrap
        .awaitLog("Connected to " + early.awaitRunning().peerId())
        .awaitLog("Connected to " + late.peerId());
    assertThat(bootstrap.get("/health"))
        .contains("\"model_loaded\":false", "\"network_connected\":true")
        .endsWith("503");
    assertThat(bootstrap.get("/health/live")).contains("\"model_loaded\":false").endsWith("200");
    assertThat(List.of(samePort.awaitExit(), sameName.awaitExit())).containsOnly(1);
    assertThat(samePort.log()).contains("\nError: Failed to bind to port 4001\n");
    assertThat(sameName.log()).contains("Error: The peer bootstrap is already running");
  }

  @Test
  void threePeersChooseTheirPortsAndFindEachOtherByMdns() throws Exception {
    var all =
        List.of(
            start("mvp-node --node-id node1 --port 0"),
            start("mvp-node --node-id node2 --port 0"),
            start("mvp-node --node-id node3 --port 0"));

    for (var peer : all) {
      peer.awaitRunning().awaitMetric("active_peers", 2);
    }

    assertThat(all)
        .map(peer -> peer.logged("/tcp/(\\d+)/p2p/"))
        .containsExactlyInAnyOrder("9000", "9001", "9002");
    assertThat(all).map(PeerProcess::metricsPort).containsExactlyInAnyOrder("9090", "9091", "9092");
  }

  @Test
  void twoPeersAnnounceTheirOwnQueueAndModel() throws Exception {
    peers.writeModel("models/large-model.gguf");
    peers.writeModel("models/tiny-model.gguf");
    var high =
        start("mvp-node --node-id high-cap --max-queue 500 --model ./models/large-model.gguf");
    var low = start("mvp-node --node-id low-lat --max-queue 10 --model ./models/tiny-model.gguf");
    high.awaitRunning();
    low.awaitRunning();

    var listener = peers.join(machine, "/ip4/127.0.0.1/tcp/9000", "/ip4/127.0.0.1/tcp/9001");

    eventually()
        .untilAsserted(
            () ->
                assertThat(listener.directory().peers())
                    .extracting(Announce::name, Announce::models, Announce::queueCapacity)
                    .containsOnly(
                        tuple("high-cap", List.of("large-model"), 500),
                        tuple("low-lat", List.of("tiny-model"), 10)));
    assertThat(low.get("/health")).startsWith("{\"is_healthy\":true").endsWith("200");
  }

  @Test
  void anOfferAtTheThirdPeerIsClaimedExecutedAndReceiptedByTheFirst() throws Exception {
    peers.writeModel("tiny.gguf");
    var first = start("mvp-node --node-id node1 --port 4001 --model tiny.gguf");
    var second = start("mvp-node --bootstrap " + FIRST + " --json-logs");
    var third = start("mvp-node --bootstrap " + FIRST + " --port 4003");
    for (var peer : List.of(first, second, third)) {
      peer.awaitRunning();
    }
    var payer = peers.join(machine, "/ip4/127.0.0.1/tcp/4003");
    eventually()
        .until(
            () ->
                payer.directory().refresh(Duration.ofSeconds(10)) > 0
                    && !payer.directory().providers().isEmpty());

    var purchase =
        new Buyer(payer, Timeouts.STANDARD, _ -> Experience.NONE)
            .buy(
                new Order("tiny", "A confidential agent", 0, 16, Duration.ofMinutes(2)),
                PurchaseListener.NONE);

    assertThat(purchase.bid().name()).isEqualTo("node1");
    assertThat(purchase.output()).isNotBlank();
    assertThat(purchase.receipt().author()).hasToString(first.peerId());
    assertThat(purchase.receipt().outputsHash()).isEqualTo(Receipt.hashOf(purchase.output()));
    eventually()
        .untilAsserted(
            () ->
                assertThat(first.acknowledgments())
                    .singleElement()
                    .asString()
                    .contains(purchase.receipt().id()));
    assertThat(List.of("jobs_submitted", "jobs_completed", "inferences_executed"))
        .map(first::metric)
        .containsOnly(1.0);
    assertThat(
            List.of(
                "total_tokens_processed",
                "messages_sent",
                "messages_received",
                "peer_connections",
                "memory_usage_bytes"))
        .map(first::metric)
        .allMatch(value -> value > 0);
    assertThat(first.log()).doesNotContain("confidential", "ERROR");
    assertThat(second.log().lines().toList())
        .map(line -> Json.STRICT.readTree(line).path("target").asText())
        .allMatch(target -> target.startsWith("mvp_node::"));
    assertThat(List.of(second, third))
        .map(peer -> peer.logged("(node-\\p{XDigit}+-\\p{XDigit}{8}) is running"))
        .doesNotHaveDuplicates();
  }

  private PeerProcess start(String line) throws IOException {
    return peers.start(machine, line);
  }
}
