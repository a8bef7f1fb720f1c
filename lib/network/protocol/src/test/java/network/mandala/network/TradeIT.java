package network.mandala.network;

import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import network.mandala.http.Json;
import network.mandala.network.buyer.Bid;
import network.mandala.network.buyer.Buyer;
import network.mandala.network.buyer.Experience;
import network.mandala.network.buyer.Order;
import network.mandala.network.buyer.Purchase;
import network.mandala.network.buyer.PurchaseFailed;
import network.mandala.network.buyer.PurchaseListener;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.JobRefused;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.JobState;
import network.mandala.network.job.Requirements;
import network.mandala.network.job.Terms;
import network.mandala.network.message.Acknowledgment;
import network.mandala.network.message.InvalidMessage;
import network.mandala.network.message.JobClaim;
import network.mandala.network.message.Message;
import network.mandala.network.message.MessageType;
import network.mandala.network.message.ProviderOffering;
import network.mandala.network.message.Receipt;
import network.mandala.network.message.Signatures;
import network.mandala.network.message.WorkOffer;
import network.mandala.network.query.QueryClient;
import network.mandala.network.query.QueryFailed;
import network.mandala.network.worker.Worker;
import network.mandala.network.worker.WorkerSettings;
import network.mandala.p2p.KeyFile;
import network.mandala.p2p.testing.Hosts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Buyers and workers on the real p2p program. */
class TradeIT {
  private static final Timeouts TIMEOUTS =
      new Timeouts(Duration.ofSeconds(2), Duration.ofSeconds(12));
  private static final String PROMPT = "a secret prompt";

  private record Provider(
      LocalPeer peer,
      ScriptedExecutor executor,
      List<Acknowledgment> acknowledgments,
      Worker worker) {}

  private final List<Provider> providers = new ArrayList<>();
  private final List<Message> heard = new CopyOnWriteArrayList<>();
  private Hosts hosts;
  private LocalPeer buyer;

  @BeforeEach
  void startBuyer(@TempDir Path folder) throws IOException {
    hosts = new Hosts(folder);
    buyer = join(hosts.aHost());
    buyer.gossip().addListener(heard::add);
  }

  @AfterEach
  void stop() {
    providers.forEach(provider -> provider.worker.close());
    hosts.close();
  }

  private static LocalPeer join(Hosts.Builder host) throws IOException {
    return LocalPeer.join(host.start(), KeyFile.load(host.settings().keyFile()), Clock.systemUTC());
  }

  private Provider provider(long satoshis, Terms terms) throws IOException {
    return provider(new ScriptedExecutor(satoshis, terms));
  }

  /** Connected to the buyer and to all providers before it. */
  private Provider provider(ScriptedExecutor executor) throws IOException {
    var others =
        Stream.concat(Stream.of(buyer), providers.stream().map(Provider::peer))
            .filter(it -> !it.host().ended().isDone())
            .toList();
    var peer =
        join(
            hosts
                .aHost()
                .dialing(
                    others.stream()
                        .map(it -> it.host().addresses().getFirst())
                        .toArray(String[]::new)));
    var acknowledgments = new CopyOnWriteArrayList<Acknowledgment>();
    var offering =
        new ProviderOffering(
            "p" + providers.size(),
            null,
            null,
            null,
            List.of(),
            List.of(),
            null,
            ProviderOffering.FreeCapacity.ofJobs(1));
    var worker =
        Worker.start(
            peer,
            executor,
            new WorkerSettings(
                offering.name(),
                "test",
                TIMEOUTS,
                () -> Optional.of(offering),
                acknowledgments::add));
    others.forEach(other -> awaitJoined(other, peer));
    providers.add(new Provider(peer, executor, acknowledgments, worker));
    return providers.getLast();
  }

  private static void awaitJoined(LocalPeer one, LocalPeer other) {
    eventually().until(() -> hasJoined(one, other) && hasJoined(other, one));
  }

  private static boolean hasJoined(LocalPeer observer, LocalPeer other) {
    return observer.host().peers().stream()
        .anyMatch(
            it -> it.id().equals(other.id()) && it.topics().size() == MessageType.values().length);
  }

  private Purchase buy(Duration timeout) throws PurchaseFailed, InterruptedException {
    // A longer window than the workers', so that a busy machine loses no claim.
    return new Buyer(
            buyer, new Timeouts(Duration.ofSeconds(3), TIMEOUTS.takeover()), _ -> Experience.NONE)
        .buy(new Order("tiny", PROMPT, 1000, 16, timeout), PurchaseListener.NONE);
  }

  private Purchase buy() throws PurchaseFailed, InterruptedException {
    return buy(Hosts.PATIENCE);
  }

  private static ObjectNode openOffer(String jobId) {
    return Json.object()
        .put("job_id", jobId)
        .put("model", "tiny")
        .put("reward", 10)
        .put("currency", "sat")
        .put("input_data", "hello");
  }

  private List<Receipt> receipts() {
    return heard.stream().filter(Receipt.class::isInstance).map(Receipt.class::cast).toList();
  }

  private static ObjectNode ask(LocalPeer caller, Provider provider, ObjectNode query)
      throws QueryFailed, InterruptedException {
    return new QueryClient(caller.host(), provider.peer.id(), provider.peer.host().addresses())
        .ask(query, Duration.ofSeconds(30));
  }

  @Test
  void sendsThePromptToTheCheapestProviderAloneAndAcknowledgesItsReceipt() throws Exception {
    var dear = provider(900, Terms.POSTPAID);
    var cheap = provider(3, Terms.POSTPAID);
    var gossiped = new CopyOnWriteArrayList<WorkOffer>();
    dear.peer
        .gossip()
        .addListener(
            message -> {
              if (message instanceof WorkOffer offer) {
                gossiped.add(offer);
              }
            });

    var purchase = buy();

    assertThat(purchase.output()).isEqualTo("echo " + PROMPT);
    assertThat(purchase.costSatoshis()).isEqualTo(3);
    assertThat(dear.executor.jobs).isEmpty();
    assertThat(gossiped)
        .isNotEmpty()
        .allSatisfy(
            offer -> {
              assertThat(offer.input()).isNull();
              assertThat(offer.inputHash()).isNotEqualTo(Receipt.hashOf(PROMPT));
            });
    assertThat(cheap.executor.jobs())
        .singleElement()
        .satisfies(job -> assertThat(job.request().maxSatoshis()).isEqualTo(3));
    assertThat(cheap.acknowledgments)
        .singleElement()
        .satisfies(it -> assertThat(it.receipt().json()).isEqualTo(purchase.receipt().json()));
    eventually()
        .untilAsserted(
            () ->
                assertThat(receipts())
                    .extracting(Receipt::json)
                    .containsExactly(purchase.receipt().json()));

    // A peer that joins later learns the providers and their payers from another peer.
    eventually()
        .until(
            () ->
                dear.peer.directory().providers().size() == 2
                    && !dear.peer.directory().reputations().isEmpty());
    var late = join(hosts.aHost().dialing(dear.peer.host()));
    awaitJoined(late, dear.peer);
    assertThat(late.directory().refresh(Duration.ofSeconds(30))).isEqualTo(1);
    assertThat(late.directory().providers())
        .extracting(it -> it.offering().name())
        .containsExactly("p0", "p1");
    assertThat(late.directory().reputations().get(cheap.peer.id()).payers()).isEqualTo(1);

    // It sees the job's state, but not its output.
    var job = purchase.receipt().jobId();
    assertThat(
            ask(late, cheap, QueryClient.query("get_job_status").put("job_id", job))
                .get("status")
                .asText())
        .isEqualTo("completed");
    for (var type : List.of("get_job_result", "cancel_job")) {
      assertThatThrownBy(() -> ask(late, cheap, QueryClient.query(type).put("job_id", job)))
          .hasMessageContaining("Only the peer that submitted");
    }
  }

  @Test
  void paysNeitherForAWrongHashNorAboveTheClaimAndReadsALargeOutputInPages() throws Exception {
    var wrongHash = provider(0, Terms.POSTPAID);
    wrongHash.executor.onSubmit =
        (key, _) ->
            wrongHash.executor.finish(
                key, JobState.COMPLETED, "this", ScriptedExecutor.usage("that", 0));
    var overcharging = provider(20, Terms.POSTPAID);
    overcharging.executor.onSubmit =
        (key, _) ->
            overcharging.executor.finish(
                key, JobState.COMPLETED, "this", ScriptedExecutor.usage("this", 21));
    var honest = provider(900, Terms.POSTPAID);
    var large = "\n" + "😀".repeat(100_000) + "\u0001".repeat(200_000);
    honest.executor.onSubmit = (key, _) -> honest.executor.complete(key, large);

    var purchase = buy();

    assertThat(purchase.output().equals(large)).isTrue();
    assertThat(providers).extracting(it -> it.executor.jobs.size()).containsExactly(1, 1, 1);
    assertThat(providers).extracting(it -> it.acknowledgments.size()).containsExactly(0, 0, 1);
  }

  @Test
  void triesNoOtherProviderWhileAPrepaidOneMayCharge() throws Exception {
    var prepaid = provider(1, Terms.PREPAID);
    prepaid.executor.onSubmit =
        (key, _) ->
            prepaid.executor.finish(
                key, JobState.TIMEOUT, "part", ScriptedExecutor.usage("part", 1));
    var other = provider(900, Terms.POSTPAID);

    assertThatThrownBy(this::buy)
        .isInstanceOfSatisfying(
            PurchaseFailed.class,
            e -> assertThat(e.reason()).isEqualTo(PurchaseFailed.Reason.MAY_BE_CHARGED));
    assertThat(other.executor.jobs).isEmpty();
  }

  @Test
  void cancelsTheJobWhenTheBuyerIsInterrupted() throws Exception {
    var provider = provider(1, Terms.PREPAID);
    provider.executor.onSubmit = (_, _) -> {};
    var interrupting =
        new PurchaseListener() {
          @Override
          public void assigned(Bid bid) {
            Thread.currentThread().interrupt();
          }
        };

    assertThatThrownBy(
            () ->
                new Buyer(buyer, TIMEOUTS, _ -> Experience.NONE)
                    .buy(new Order("tiny", PROMPT, 1000, 16, Hosts.PATIENCE), interrupting))
        .isInstanceOf(InterruptedException.class);

    eventually()
        .untilAsserted(
            () ->
                assertThat(provider.executor.jobs())
                    .extracting(Job::state)
                    .containsExactly(JobState.CANCELLED));
  }

  @Test
  void refusesAPromptThatTheOfferDidNotCommitTo() throws Exception {
    var provider = provider(1, Terms.PREPAID);
    buyer
        .gossip()
        .publish(
            MessageType.WORK_OFFER,
            openOffer("j")
                .put("input_hash", WorkOffer.hashOfInput("s", "one"))
                .without("input_data"));
    eventually().until(() -> heard.stream().anyMatch(JobClaim.class::isInstance));

    assertThatThrownBy(
            () ->
                ask(
                    buyer,
                    provider,
                    QueryClient.query("submit_job")
                        .put("job_id", "j")
                        .put("input_salt", "s")
                        .put("input", "another")))
        .hasMessage("The input does not match the offer's input_hash.");
    assertThat(provider.executor.jobs).isEmpty();
  }

  @Test
  void runsAnOpenOfferAtTheLowestRankAndThenAtTheNextIfThatPeerVanishes() throws Exception {
    for (int i = 0; i < 2; i++) {
      provider(1, Terms.POSTPAID).executor.onSubmit = (_, _) -> {};
    }
    var ranked =
        providers.stream()
            .sorted(Comparator.comparing(it -> Receipt.hashOf("open" + it.peer.id())))
            .toList();
    var key = new JobKey(buyer.id(), "open");

    buyer.gossip().publish(MessageType.WORK_OFFER, openOffer("open"));

    eventually().until(() -> ranked.getFirst().executor.find(key).isPresent());
    assertThat(ranked.getLast().executor.jobs).isEmpty();
    ranked.getFirst().peer.host().close();
    eventually().until(() -> ranked.getLast().executor.find(key).isPresent());
    ranked.getLast().executor.complete(key, "done");
    eventually()
        .untilAsserted(
            () ->
                assertThat(receipts())
                    .extracting(Receipt::author)
                    .containsExactly(ranked.getLast().peer.id()));
  }

  @Test
  void receiptsEachWindowOfASessionAndCancelsItWhenThePayerFallsSilent() throws Exception {
    var provider = provider(1, Terms.PREPAID);
    provider.executor.onSubmit =
        (key, _) ->
            List.of("one", "two").forEach(window -> provider.executor.addWindow(key, window));
    var offer = openOffer("session").put("mode", "session");
    offer.putObject("session").put("session_id", "s-1").put("heartbeat_interval_sec", 1);

    buyer.gossip().publish(MessageType.WORK_OFFER, offer);

    eventually()
        .untilAsserted(
            () ->
                assertThat(provider.executor.jobs())
                    .extracting(Job::state)
                    .containsExactly(JobState.CANCELLED));
    eventually()
        .untilAsserted(
            () ->
                assertThat(receipts())
                    .extracting(
                        it ->
                            it.body().get("session_id").asText()
                                + it.body().get("sequence")
                                + it.outputsHash())
                    .containsExactlyInAnyOrder(
                        "s-11" + Receipt.hashOf("one"), "s-12" + Receipt.hashOf("two")));
  }

  @Test
  void publishesTheReceiptOfAJobThatFinishedBeforeItStarted() throws Exception {
    var executor = new ScriptedExecutor(1, Terms.PREPAID);
    executor.submit(
        new JobRequest(
            new JobKey(buyer.id(), "earlier"),
            "tiny",
            1,
            1,
            1,
            Requirements.NONE,
            List.of(),
            null,
            null,
            true),
        "x");

    provider(executor);

    eventually()
        .untilAsserted(
            () -> assertThat(receipts()).extracting(Receipt::jobId).containsExactly("earlier"));
    eventually().until(() -> executor.jobs().getFirst().published());
  }

  @Test
  void dropsAndCountsAMessageThatIsSentTwice() throws Exception {
    var provider = provider(1, Terms.POSTPAID);
    var offer =
        Signatures.canonical(openOffer("twice").put("type", "work_offer").put("model", "other"));

    buyer.host().publish(MessageType.WORK_OFFER.topic(), offer);
    buyer.host().publish(MessageType.WORK_OFFER.topic(), offer);

    eventually()
        .until(
            () ->
                provider.peer.gossip().counts().dropped().get(InvalidMessage.Reason.REPLAYED) == 1);
    eventually()
        .until(() -> provider.worker.counts().refused().get(JobRefused.Reason.UNKNOWN_MODEL) == 1);
    eventually().until(() -> provider.peer.host().peers().getFirst().score() < 0);
  }
}
