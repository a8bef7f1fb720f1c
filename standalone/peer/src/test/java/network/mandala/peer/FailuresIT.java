package network.mandala.peer;

import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import network.mandala.network.LocalPeer;
import network.mandala.network.Timeouts;
import network.mandala.network.buyer.Buyer;
import network.mandala.network.buyer.Experience;
import network.mandala.network.buyer.Purchase;
import network.mandala.network.buyer.PurchaseListener;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.Requirements;
import network.mandala.network.message.JobClaim;
import network.mandala.network.message.Message;
import network.mandala.network.message.MessageType;
import network.mandala.network.message.Receipt;
import network.mandala.network.message.WorkOffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each job is done and acknowledged once. Two peers and a payer, each on a machine of its own; the
 * payer prefers the cheap peer. The last two tests end the peers.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FailuresIT {
  private static final Timeouts SHORT =
      new Timeouts(Timeouts.STANDARD.claimWindow(), Duration.ofSeconds(4));

  private final List<Message> heard = new CopyOnWriteArrayList<>();
  private Peers peers;
  private PeerProcess cheap;
  private PeerProcess dear;
  private LocalPeer payer;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    peers = new Peers(folder);
    peers.writeModel("tiny.gguf");
    var common =
        "mvp-node --port 4001 --no-mdns --threads 1 --model tiny.gguf --inference-timeout 300";
    dear = peers.start(peers.addMachine(), common + " --node-id dear --price-out 20000");
    cheap =
        peers.start(
            peers.addMachine(), common + " --node-id cheap --price-out 1000 -b " + address(dear));
    dear.awaitRunning();
    cheap.awaitRunning();
    payer = peers.join(peers.addMachine(), address(dear), address(cheap));
    payer.gossip().addListener(heard::add);
    eventually().until(() -> payer.directory().providers().size() == 2);
    cheap.awaitMetric("active_peers", 2);
  }

  @AfterAll
  void stop() {
    if (peers != null) {
      peers.close();
    }
  }

  @Test
  @Order(1)
  void ofTwoClaimsForAnOpenSessionOneRunsAndIsReceiptedByWindow() throws Exception {
    double before = completed();
    var request =
        new JobRequest(
            new JobKey(payer.id(), "open"),
            "tiny",
            1000,
            8,
            4,
            Requirements.NONE,
            List.of(),
            null,
            Instant.now().plusSeconds(300),
            true);
    var offer =
        new WorkOffer(request, "An agent", null, Duration.ZERO).toJson().put("mode", "session");
    offer.putObject("session").put("session_id", "s").put("max_tokens_per_window", 2);

    payer.gossip().publish(MessageType.WORK_OFFER, offer);

    eventually().until(() -> receipts("open").stream().anyMatch(Receipt::isCompleted));
    eventually().untilAsserted(() -> assertThat(claims("open")).hasSize(2));
    assertThat(receipts("open"))
        .map(Receipt::author)
        .containsOnly(receipts("open").getFirst().author());
    eventually().until(() -> receipts("open").stream().anyMatch(receipt -> !receipt.isFinal()));
    assertThat(completed()).isEqualTo(before + 1);
    assertThat(cheap.metric("jobs_submitted") + dear.metric("jobs_submitted"))
        .isEqualTo(before + 1);
  }

  @Test
  @Order(2)
  void aJobThatTwoClaimIsDoneOnceEvenIfTheModelCrashes() throws Exception {
    double before = completed();
    var buying = buyAndHoldAt(cheap, Timeouts.STANDARD);

    cheap.signalLlama("KILL");
    var purchase = buying.get();

    assertThat(claims(purchase.receipt().jobId())).hasSize(2);
    assertThat(purchase.costSatoshis()).isBetween(1L, 16L);
    assertThat(completed()).isEqualTo(before + 1);
    assertAcknowledgedOnlyAt(cheap, purchase);
    assertThat(cheap.log()).contains("llama-server has recovered");
  }

  @Test
  @Order(3)
  void aPeerThatIsCutOffGivesTheJobUpAndSellsAgainAfterThePartitionHeals() throws Exception {
    double before = completed();
    double canceled = cheap.metric("jobs_cancelled");
    var buying = buyAndHoldAt(cheap, SHORT);

    cheap.machine().partition();
    var purchase = buying.get();
    cheap.awaitMetric("jobs_cancelled", canceled + 1);
    cheap.signalLlama("CONT");
    cheap.machine().heal();
    // TCP takes a moment to notice the healing, and meanwhile the other peer sells.
    int later = 1;
    while (!buy(Timeouts.STANDARD).get().bid().name().equals("cheap")) {
      assertThat(++later).isLessThan(30);
    }

    assertAcknowledgedOnlyAt(dear, purchase);
    assertThat(completed()).isEqualTo(before + 1 + later);
  }

  @Test
  @Order(4)
  void theJobOfAKilledPeerIsDoneByTheOtherAndNoChildSurvives() throws Exception {
    double before = dear.metric("jobs_completed");
    var buying = buyAndHoldAt(cheap, SHORT);
    var children = cheap.process().descendants().toList();

    cheap.process().destroyForcibly();
    var purchase = buying.get();

    assertThat(dear.metric("jobs_completed")).isEqualTo(before + 1);
    assertAcknowledgedOnlyAt(dear, purchase);
    assertThat(children).hasSizeGreaterThan(1);
    eventually().until(() -> children.stream().allMatch(FailuresIT::hasEnded));
  }

  @Test
  @Order(5)
  void aPeerThatIsToldToStopFirstDeliversItsJob() throws Exception {
    var peer = cheap.process().isAlive() ? cheap : dear;
    var buying = buyAndHoldAt(peer, Timeouts.STANDARD);

    peer.process().destroy();
    peer.awaitLog("Shutting down").awaitMetric("accepting_jobs", 0);
    peer.signalLlama("CONT");

    assertAcknowledgedOnlyAt(peer, buying.get());
    assertThat(peer.awaitExit()).isZero();
    assertThat(peer.log()).endsWith("Stopped\n").doesNotContain("ERROR");
  }

  /** Returns when the job runs there, with a model that does not move. */
  private FutureTask<Purchase> buyAndHoldAt(PeerProcess peer, Timeouts timeouts)
      throws IOException {
    peer.signalLlama("STOP");
    int before = peer.log().split(" has started", -1).length;
    var buying = buy(timeouts);
    eventually()
        .untilAsserted(
            () -> assertThat(peer.log().split(" has started", -1)).hasSizeGreaterThan(before));
    return buying;
  }

  private FutureTask<Purchase> buy(Timeouts timeouts) {
    var order =
        new network.mandala.network.buyer.Order(
            "tiny", "An agent", 1000, 16, Duration.ofMinutes(2));
    var buying =
        new FutureTask<>(
            () ->
                new Buyer(payer, timeouts, _ -> Experience.NONE).buy(order, PurchaseListener.NONE));
    Thread.ofVirtual().start(buying);
    return buying;
  }

  private void assertAcknowledgedOnlyAt(PeerProcess provider, Purchase purchase)
      throws IOException {
    var job = purchase.receipt().jobId();
    assertThat(purchase.receipt().author()).hasToString(provider.peerId());
    eventually()
        .untilAsserted(
            () ->
                assertThat(provider.acknowledgments())
                    .filteredOn(line -> line.contains(job))
                    .hasSize(1));
    assertThat((provider.equals(cheap) ? dear : cheap).acknowledgments())
        .noneMatch(line -> line.contains(job));
  }

  private double completed() throws IOException {
    return cheap.metric("jobs_completed") + dear.metric("jobs_completed");
  }

  private List<Receipt> receipts(String job) {
    return heard.stream()
        .filter(message -> message instanceof Receipt receipt && receipt.jobId().equals(job))
        .map(Receipt.class::cast)
        .toList();
  }

  private List<Message> claims(String job) {
    return heard.stream()
        .filter(message -> message instanceof JobClaim claim && claim.jobId().equals(job))
        .toList();
  }

  /** In a container, nobody may collect an orphan that has ended. */
  private static boolean hasEnded(ProcessHandle process) {
    try {
      return !process.isAlive()
          || Files.readString(Path.of("/proc/" + process.pid() + "/status")).contains("(zombie)");
    } catch (IOException _) {
      return true;
    }
  }

  private static String address(PeerProcess peer) {
    return "/ip4/" + peer.machine().address() + "/tcp/4001";
  }
}
