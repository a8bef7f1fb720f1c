package network.mandala.network.buyer;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.Quote;
import network.mandala.network.job.Terms;
import network.mandala.network.message.JobClaim;
import network.mandala.network.message.Message;
import network.mandala.network.message.Receipt;
import network.mandala.p2p.PeerId;

/** Collects the claims and receipts for one offer. Thread-safe. */
final class Replies implements Consumer<Message> {
  private static final int MAX_CLAIMS = 256;

  private final JobRequest request;
  private final Map<PeerId, JobClaim> claims = new ConcurrentHashMap<>();
  private final Map<PeerId, Receipt> receipts = new ConcurrentHashMap<>();
  private final CountDownLatch claimed = new CountDownLatch(1);

  Replies(JobRequest request) {
    this.request = request;
  }

  @Override
  public void accept(Message message) {
    if (message instanceof JobClaim claim
        && claim.isFor(request.key())
        && quote(claim).satoshis() <= request.maxSatoshis()
        && claims.size() < MAX_CLAIMS) {
      claims.putIfAbsent(claim.author(), claim);
      claimed.countDown();
    } else if (message instanceof Receipt receipt
        && receipt.jobId().equals(request.key().jobId())
        && receipt.isFinal()
        && claims.containsKey(receipt.author())) {
      receipts.put(receipt.author(), receipt);
    }
  }

  /** An older peer names no price, and gets the reward. */
  Quote quote(JobClaim claim) {
    return claim.quote() == null ? new Quote(request.maxSatoshis(), Terms.POSTPAID) : claim.quote();
  }

  /** Waits for the window, and once more as long if no claim has come by then. */
  List<JobClaim> collect(Duration window) throws InterruptedException {
    Thread.sleep(window);
    return claimed.await(window.toMillis(), TimeUnit.MILLISECONDS)
        ? List.copyOf(claims.values())
        : List.of();
  }

  Optional<Receipt> receiptOf(PeerId provider) {
    return Optional.ofNullable(receipts.get(provider));
  }
}
