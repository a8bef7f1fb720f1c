package network.mandala.gateway.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import network.mandala.gateway.testing.Calls;
import network.mandala.gateway.testing.StandaloneNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Thousands of calls to fedai-node. The work is bounded by counts, and no duration is asserted. */
class SoakIT {
  private static final int SLOTS = 8;

  @TempDir Path folder;

  private final ExecutorService callers =
      Executors.newFixedThreadPool(4 * SLOTS, Thread.ofVirtual().factory());

  @AfterEach
  void stopCalling() {
    callers.shutdownNow();
  }

  @Test
  void timeoutsLeakNoSlotAndSpendNoPayment() throws IOException {
    int rounds = 50;
    try (var runner = new Neighbors();
        var node =
            new StandaloneNode(folder, paid(runner, "NODE_RUNNER_TIMEOUT_MS", "300")).start()) {
      var asks = Stream.generate(() -> withReceipt(Neighbors.HELD)).limit(SLOTS).toList();

      for (int round = 0; round < rounds; round++) {
        assertThat(outcomes(send(node, asks))).hasSize(SLOTS).containsOnly("504 runner-timeout");
      }

      assertThat(inFlight(node)).isZero();
      assertThat(node.get("/metrics").body())
          .contains("node_runner_failures_total{reason=\"timeout\"} " + rounds * SLOTS + ".0");
      runner.released.release(Integer.MAX_VALUE);
      for (var ask : asks) {
        await()
            .atMost(StandaloneNode.PATIENCE)
            .until(() -> node.outcome(Calls.signed(ask)).equals("200"));
      }
    }
  }

  @Test
  void aFullNodeRefusesTheExcessAndFinishesTheRest() throws IOException {
    int rounds = 40;
    try (var runner = new Neighbors();
        var node =
            new StandaloneNode(folder, runner.asRunner("NODE_CAPACITY_MAX", "" + SLOTS)).start()) {
      for (int round = 0; round < rounds; round++) {
        var running = send(node, Collections.nCopies(SLOTS, Calls.ask(Neighbors.HELD)));
        await()
            .pollInterval(Duration.ofMillis(10))
            .atMost(StandaloneNode.PATIENCE)
            .until(() -> runner.held.get() == SLOTS);

        var excess = outcomes(send(node, Collections.nCopies(50, Calls.ask("x"))));

        assertThat(excess).containsOnly("503 offload-unavailable");
        assertThat(node.get("/health").statusCode()).isEqualTo(200);
        runner.released.release(SLOTS);
        assertThat(outcomes(running)).containsOnly("200");
      }

      assertThat(runner.calls).hasValue(rounds * SLOTS);
      assertThat(inFlight(node)).isZero();
    }
  }

  @Test
  void eachPaymentRunsOneCallAmongRacesAndKills() throws IOException {
    int rounds = 3;
    int payments = 80;
    int attempts = 3;
    try (var runner = new Neighbors();
        var node = new StandaloneNode(folder, paid(runner, "NODE_CAPACITY_MAX", "100")).start()) {
      for (int round = 0; round < rounds; round++) {
        var asks = Stream.generate(() -> withReceipt("x")).limit(payments).toList();
        var interrupted = Stream.generate(() -> withReceipt(Neighbors.HELD)).limit(SLOTS).toList();
        var unpaid = send(node, Collections.nCopies(payments, Calls.ask("x")));
        var raced =
            outcomes(
                send(
                    node,
                    asks.stream()
                        .flatMap(ask -> Collections.nCopies(attempts, ask).stream())
                        .toList()));
        assertThat(outcomes(unpaid)).containsOnly("402 payment-required");
        assertThat(raced)
            .containsOnly("200", "400 payment-receipt-reused")
            .filteredOn("200"::equals)
            .hasSize(payments);

        var envelopes = interrupted.stream().map(Calls::signed).toList();
        var running = envelopes.stream().map(envelope -> call(node, envelope)).toList();
        int held = (round + 1) * SLOTS;
        await().atMost(StandaloneNode.PATIENCE).until(() -> runner.held.get() == held);
        node.kill();
        await()
            .atMost(StandaloneNode.PATIENCE)
            .until(() -> running.stream().allMatch(CompletableFuture::isCompletedExceptionally));
        node.start();

        assertThat(envelopes.stream().map(node::outcome)).containsOnly("400 nonce-reused");
        assertThat(outcomes(send(node, asks))).containsOnly("400 payment-receipt-reused");
        assertThat(outcomes(send(node, interrupted))).containsOnly("400 payment-receipt-reused");
      }

      assertThat(runner.calls).hasValue(rounds * (payments + SLOTS));
    }
  }

  private static Map<String, String> paid(Neighbors runner, String name, String value) {
    return runner.asRunner(
        "NODE_CAPACITY_MAX",
        "" + SLOTS,
        "NODE_REQUIRE_PAYMENT",
        "true",
        "MANDALA_CONFIG_PAYMENT_ACCEPT_UNVERIFIED",
        "true",
        "MANDALA_CONFIG_PAYMENT_LIFE",
        "1h",
        name,
        value);
  }

  private static ObjectNode withReceipt(String prompt) {
    var ask = Calls.ask(prompt);
    return Calls.paid(ask, Calls.receipt(ask, 1), Calls.CLIENT);
  }

  /** Sends each payload in a new envelope, many at once. */
  private List<CompletableFuture<String>> send(StandaloneNode node, List<ObjectNode> payloads) {
    return payloads.stream().map(payload -> call(node, Calls.signed(payload))).toList();
  }

  private CompletableFuture<String> call(StandaloneNode node, String envelope) {
    return CompletableFuture.supplyAsync(() -> node.outcome(envelope), callers);
  }

  private static List<String> outcomes(List<CompletableFuture<String>> calls) {
    return calls.stream().map(CompletableFuture::join).toList();
  }

  private static int inFlight(StandaloneNode node) {
    return Calls.json(node.get("/status").body()).path("inFlight").asInt(-1);
  }
}
