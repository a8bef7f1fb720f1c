package network.mandala.network.buyer;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import network.mandala.network.LocalPeer;
import network.mandala.network.Timeouts;
import network.mandala.network.buyer.PurchaseFailed.Reason;
import network.mandala.network.directory.Reputation;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.Requirements;
import network.mandala.network.message.JobClaim;
import network.mandala.network.message.MessageReader;
import network.mandala.network.message.MessageType;
import network.mandala.network.message.WorkOffer;
import network.mandala.network.query.FanOut;
import network.mandala.network.query.QueryClient;
import network.mandala.network.query.QueryFailed;
import network.mandala.p2p.Peer;
import network.mandala.p2p.PeerId;
import network.mandala.p2p.RequestFailed;
import network.mandala.text.PlainText;

/**
 * Buys a job on the network. The offer carries only a salted hash of the prompt; the prompt goes to
 * one provider at a time, and at most one receipt is acknowledged.
 *
 * <p>Gossip cannot keep a secret. The provider does not fetch the prompt, because buyers are
 * usually behind NAT.
 */
public final class Buyer {
  private static final int MAX_BIDS = 16;
  private static final int MAX_DIALED = 8;
  private static final int OFFERS = 2;
  private static final int SALT_BYTES = 16;

  private final LocalPeer peer;
  private final Timeouts timeouts;
  private final Function<PeerId, Experience> experience;
  private final SecureRandom random = new SecureRandom();

  public Buyer(LocalPeer peer, Timeouts timeouts, Function<PeerId, Experience> experience) {
    this.peer = peer;
    this.timeouts = timeouts;
    this.experience = experience;
  }

  /** Blocks until the job is done. An interrupt cancels the job. */
  public Purchase buy(Order order, PurchaseListener listener)
      throws PurchaseFailed, InterruptedException {
    check(order);

    var deadline = peer.clock().instant().plus(order.timeout());
    if (!peer.awaitPeer(
        MessageType.WORK_OFFER, Collections.min(List.of(order.timeout(), timeouts.takeover())))) {
      throw new PurchaseFailed(Reason.NO_PEERS, "No peer of the network is connected.");
    }
    // Reputations arrive while the claims are collected.
    var learning = Thread.ofVirtual().name("directory").start(this::refreshDirectory);
    connectToProviders(order.model());
    for (int round = 0; round < OFFERS && peer.clock().instant().isBefore(deadline); round++) {
      var salt = new byte[SALT_BYTES];
      random.nextBytes(salt);
      var purchase =
          offer(order, request(order, deadline), HexFormat.of().formatHex(salt), listener);
      if (purchase.isPresent()) {
        return purchase.get();
      }
    }
    learning.join(timeouts.claimWindow());
    throw new PurchaseFailed(
        Reason.NO_CLAIMS,
        "No reachable peer claimed the model %s for at most %d satoshis."
            .formatted(order.model(), order.maxSatoshis()));
  }

  private static void check(Order order) throws PurchaseFailed {
    int bytes = order.input().getBytes(StandardCharsets.UTF_8).length;
    if (bytes == 0 || bytes > JobRequest.MAX_INPUT_BYTES) {
      throw new PurchaseFailed(
          Reason.INVALID_ORDER,
          "The prompt has %d bytes; it must have 1 to %d."
              .formatted(bytes, JobRequest.MAX_INPUT_BYTES));
    }
    if (order.timeout().compareTo(MessageReader.MAX_LIFETIME) > 0
        || !order.timeout().isPositive()) {
      throw new PurchaseFailed(
          Reason.INVALID_ORDER, "The timeout must be positive, and at most a day.");
    }
  }

  private JobRequest request(Order order, Instant deadline) {
    var id =
        "job-%d-%s".formatted(peer.clock().millis(), HexFormat.of().toHexDigits(random.nextInt()));
    return new JobRequest(
        new JobKey(peer.id(), id),
        order.model(),
        order.maxSatoshis(),
        order.input().getBytes(StandardCharsets.UTF_8).length,
        order.maxTokens(),
        Requirements.NONE,
        List.of(),
        null,
        deadline,
        true);
  }

  /** Empty if no reachable peer has claimed it. */
  private Optional<Purchase> offer(
      Order order, JobRequest request, String salt, PurchaseListener listener)
      throws PurchaseFailed, InterruptedException {
    var replies = new Replies(request);
    peer.gossip().addListener(replies);
    try {
      publish(
          new WorkOffer(
              request,
              null,
              WorkOffer.hashOfInput(salt, order.input()),
              timeouts.heartbeatInterval()));
      listener.offered(request.key().jobId());
      var bids = rank(replies.collect(timeouts.claimWindow()), replies);
      if (bids.isEmpty()) {
        return Optional.empty();
      }
      listener.ranked(bids);
      var chosen = bids.stream().limit(Timeouts.MAX_ATTEMPTS).toList();
      var failures = new ArrayList<String>();
      for (var bid : chosen) {
        try {
          var assignment = new Assignment(peer, timeouts, request, bid, listener);
          return Optional.of(
              assignment.run(
                  order.input(),
                  salt,
                  !bid.equals(chosen.getLast()),
                  () -> replies.receiptOf(bid.provider())));
        } catch (Assignment.Failed e) {
          listener.failed(bid, e.getMessage());
          failures.add(bid.name() + ": " + e.getMessage());
          if (!e.isFree) {
            throw new PurchaseFailed(
                Reason.MAY_BE_CHARGED,
                "%s may have charged up to %d satoshis for job %s, so no other provider was tried: %s"
                    .formatted(
                        bid.name(), bid.quote().satoshis(), request.key().jobId(), e.getMessage()));
          }
          if (peer.clock().instant().isAfter(request.deadline())) {
            break;
          }
        }
      }
      throw new PurchaseFailed(
          Reason.NOT_DELIVERED,
          "No provider delivered, and nothing is owed. " + String.join("; ", failures));
    } finally {
      peer.gossip().removeListener(replies);
    }
  }

  private void publish(WorkOffer offer) throws PurchaseFailed {
    try {
      peer.gossip().publish(MessageType.WORK_OFFER, offer.toJson());
    } catch (IllegalArgumentException e) {
      throw new PurchaseFailed(Reason.INVALID_ORDER, e.getMessage());
    }
  }

  /** Measures the distance to the most promising claimants, and leaves out the unreachable. */
  private List<Bid> rank(List<JobClaim> claims, Replies replies) throws InterruptedException {
    var reputations = peer.directory().reputations();
    BiFunction<JobClaim, Duration, Bid> bid =
        (claim, roundTrip) ->
            new Bid(
                claim.author(),
                PlainText.excerpt(claim.name()),
                claim.addresses(),
                replies.quote(claim),
                roundTrip,
                reputations.getOrDefault(claim.author(), Reputation.NONE),
                experience.apply(claim.author()));
    var promising =
        claims.stream()
            .sorted(Comparator.comparing(claim -> bid.apply(claim, Duration.ZERO), Bid.ORDER))
            .limit(MAX_BIDS)
            .toList();
    return FanOut.ask(promising, claim -> bid.apply(claim, measure(claim))).stream()
        .sorted(Bid.ORDER)
        .toList();
  }

  private Duration measure(JobClaim claim) throws QueryFailed, InterruptedException {
    var client = new QueryClient(peer.host(), claim.author(), claim.addresses());
    var timeout = timeouts.claimWindow().multipliedBy(2);
    client.negotiate(peer.clock().instant(), timeout);
    try {
      return peer.host().ping(claim.author(), claim.addresses(), timeout);
    } catch (RequestFailed _) {
      // Older peers have only the protocol's own ping.
      long start = System.nanoTime();
      client.ask(QueryClient.query("ping"), timeout);
      return Duration.ofNanos(System.nanoTime() - start);
    }
  }

  /**
   * Dials some peers that have the model. A new peer is in nobody's mesh for a moment, and would
   * miss the claims that have to be forwarded to it.
   */
  private void connectToProviders(String model) throws InterruptedException {
    var query = QueryClient.query("list_nodes");
    query.putObject("filter").put("model", model).put("limit", MAX_DIALED);
    var timeout = timeouts.claimWindow().dividedBy(4);
    var connected = peer.host().peers().stream().map(Peer::id).toList();
    var listed =
        FanOut.ask(
                connected.stream().limit(1).toList(),
                id -> new QueryClient(peer.host(), id, List.of()).ask(query, timeout))
            .stream()
            .flatMap(response -> response.path("nodes").valueStream().limit(MAX_DIALED))
            .filter(node -> PeerId.isValid(node.path("peer_id").asText()))
            .filter(node -> !connected.contains(new PeerId(node.get("peer_id").asText())))
            .toList();
    FanOut.ask(
        listed,
        node ->
            peer.host()
                .ping(
                    new PeerId(node.get("peer_id").asText()),
                    node.path("addresses")
                        .valueStream()
                        .limit(MAX_DIALED)
                        .map(JsonNode::asText)
                        .toList(),
                    timeout));
  }

  private void refreshDirectory() {
    try {
      peer.directory().refresh(timeouts.claimWindow());
    } catch (InterruptedException | UncheckedIOException _) {
      // The host has ended, which the buyer's own thread reports.
    }
  }
}
