package network.mandala.network.worker;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import network.mandala.network.LocalPeer;
import network.mandala.network.job.JobExecutor;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.JobRefused;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.Quote;
import network.mandala.network.message.Acknowledgment;
import network.mandala.network.message.Announce;
import network.mandala.network.message.JobClaim;
import network.mandala.network.message.Message;
import network.mandala.network.message.MessageReader;
import network.mandala.network.message.MessageType;
import network.mandala.network.message.ProviderAnnouncement;
import network.mandala.network.message.Receipt;
import network.mandala.network.message.WorkOffer;
import network.mandala.p2p.PeerId;
import network.mandala.text.PlainText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims the offers that the executor would take, and keeps them until they are decided.
 * Thread-safe.
 */
final class Offers {
  private static final Logger log = LoggerFactory.getLogger(Offers.class);
  private static final int MAX_PRIVATE = 2000;

  /** An open offer holds its prompt and a thread while it is undecided. */
  private static final int MAX_OPEN = 512;

  private static final int MAX_OPEN_PER_PAYER = 128;

  /**
   * Claims a second. Far below what other peers accept, so that offers cannot get this one banned.
   */
  private static final int MAX_CLAIM_RATE = 40;

  private static final int MAX_CLAIM_RATE_PER_PAYER = 20;

  private final LocalPeer peer;
  private final JobExecutor executor;
  private final ActiveJobs jobs;
  private final WorkerSettings settings;
  private final WorkerCounters counters;
  private final ExecutorService threads;
  private final ClaimLog claims = new ClaimLog();

  /** Claimed, and waiting for the payer to send the prompt. */
  private final Cache<JobKey, WorkOffer> awaitingInput =
      Caffeine.newBuilder()
          .maximumSize(MAX_PRIVATE)
          .expireAfterWrite(MessageReader.MAX_AGE)
          .build();

  /** Guarded by this, as are the two fields below. */
  private final Set<JobKey> undecided = new HashSet<>();

  private final List<PeerId> claimedThisSecond = new ArrayList<>();
  private long second;

  Offers(
      LocalPeer peer,
      JobExecutor executor,
      ActiveJobs jobs,
      WorkerSettings settings,
      WorkerCounters counters,
      ExecutorService threads) {
    this.peer = peer;
    this.executor = executor;
    this.jobs = jobs;
    this.settings = settings;
    this.counters = counters;
    this.threads = threads;
  }

  void onMessage(Message message) {
    switch (message) {
      case WorkOffer offer -> consider(offer);
      case JobClaim claim -> claims.add(claim);
      case Receipt receipt -> claims.add(receipt);
      case Announce _, Acknowledgment _, ProviderAnnouncement _ -> {}
    }
  }

  /** The private offer that was claimed under this key, at the claim's price. */
  Optional<WorkOffer> findClaimed(JobKey key) {
    return Optional.ofNullable(awaitingInput.getIfPresent(key));
  }

  private void consider(WorkOffer offer) {
    var request = offer.request();
    if (executor.find(request.key()).isPresent() || findClaimed(request.key()).isPresent()) {
      return;
    }
    try {
      var quote = executor.quote(request);
      if (request.inputBytes() > JobRequest.MAX_INPUT_BYTES) {
        throw new JobRefused(JobRefused.Reason.INVALID_JOB, "the input is too large");
      }
      if (reserve(offer)) {
        threads.execute(() -> claim(offer, quote));
      }
    } catch (JobRefused e) {
      counters.refused(e.reason());
      log.debug(
          "Not claiming job {} of {}: {}",
          PlainText.excerpt(request.key().jobId()),
          offer.author(),
          PlainText.excerpt(e.getMessage()));
    } catch (RejectedExecutionException _) {
      // Closed meanwhile.
    }
  }

  /** Returns false if the offer is being decided already. */
  private synchronized boolean reserve(WorkOffer offer) throws JobRefused {
    long now = peer.clock().instant().getEpochSecond();
    if (now != second) {
      second = now;
      claimedThisSecond.clear();
    }
    if (claimedThisSecond.size() >= MAX_CLAIM_RATE
        || Collections.frequency(claimedThisSecond, offer.author()) >= MAX_CLAIM_RATE_PER_PAYER
        || (offer.input() != null
            && (undecided.size() >= MAX_OPEN
                || undecided.stream().filter(key -> key.payer().equals(offer.author())).count()
                    >= MAX_OPEN_PER_PAYER))) {
      throw new JobRefused(JobRefused.Reason.OVERLOADED, "too many offers at once");
    }
    claimedThisSecond.add(offer.author());
    return undecided.add(offer.request().key());
  }

  private synchronized void release(JobKey key) {
    undecided.remove(key);
  }

  private void claim(WorkOffer offer, Quote quote) {
    var key = offer.request().key();
    // Without the size of the prompt, the quote is an estimate and the reward is the limit.
    var request =
        offer.request().inputBytes() == 0
            ? offer.request()
            : offer
                .request()
                .withMaxSatoshis(Math.min(quote.satoshis(), offer.request().maxSatoshis()));
    try {
      if (offer.input() == null) {
        awaitingInput.put(
            key, new WorkOffer(request, null, offer.inputHash(), offer.heartbeatInterval()));
      }
      var price = new Quote(request.maxSatoshis(), quote.terms());
      peer.gossip()
          .publish(
              MessageType.JOB_CLAIM,
              new JobClaim(
                      peer.id(),
                      key.jobId(),
                      key.payer(),
                      settings.name(),
                      price,
                      peer.host().addresses())
                  .toJson());
      counters.claimed();
      log.info(
          "Claimed job {} of {} for {} satoshis",
          PlainText.excerpt(key.jobId()),
          key.payer(),
          price.satoshis());
      if (offer.input() != null
          && new Arbitration(peer, claims, settings.timeouts()).awaitTurn(request)) {
        jobs.submit(request, offer.input(), offer.heartbeatInterval());
      }
    } catch (JobRefused e) {
      log.info(
          "Cannot take job {} after all: {}",
          PlainText.excerpt(key.jobId()),
          PlainText.excerpt(e.getMessage()));
    } catch (InterruptedException _) {
      // Closed.
    } catch (RuntimeException e) {
      if (!threads.isShutdown()) {
        log.error("Claiming job {} failed", PlainText.excerpt(key.jobId()), e);
      }
    } finally {
      release(key);
    }
  }
}
