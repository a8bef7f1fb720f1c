package network.mandala.billing.tick;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import network.mandala.ledger.database.LedgerUnavailable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats metering runs until it is closed. Failures are logged and retried. */
public final class MeteringLoop implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(MeteringLoop.class);
  private static final Duration STOP = Duration.ofSeconds(20);

  private final MeteringRun tick;
  private final JdbiMeteringLock turn;
  private final BillingMetrics metrics;
  private final Clock clock;
  private final Duration interval;
  private final Duration maxWait;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread;
  private volatile Instant lastRound;
  private volatile Instant lastWork;
  private String lastTrouble = "";

  /**
   * @param maxWait when to proceed without the lock, whose holder may have died unnoticed
   */
  public MeteringLoop(
      MeteringRun tick,
      JdbiMeteringLock turn,
      BillingMetrics metrics,
      Clock clock,
      Duration interval,
      Duration maxWait) {
    this.tick = tick;
    this.turn = turn;
    this.metrics = metrics;
    this.clock = clock;
    this.interval = interval;
    this.maxWait = maxWait;
    lastRound = clock.instant();
    lastWork = clock.instant();
    thread = Thread.ofPlatform().name("tick").unstarted(this::run);
  }

  public void start() {
    thread.start();
  }

  /** When the last round ended, whatever became of it. */
  public Instant lastRound() {
    return lastRound;
  }

  private void run() {
    boolean again = false;
    while (!isClosed(again ? Duration.ZERO : interval)) {
      long start = System.nanoTime();
      String result;
      try {
        var outcome = round();
        again = outcome == Result.BEHIND;
        result = outcome.word;
      } catch (LedgerUnavailable e) {
        again = false;
        result = "ledger";
        tell("The ledger is unavailable: " + e.getMessage());
      } catch (RuntimeException | LinkageError e) {
        // Catch everything, so the next run always starts.
        again = false;
        result = "failed";
        log.error("A metering run failed", e);
      }
      metrics.ticked(result, Duration.ofNanos(System.nanoTime() - start));
      lastRound = clock.instant();
    }
  }

  private enum Result {
    DONE("done"),
    BEHIND("done"),
    PROMETHEUS("prometheus"),
    NOT_OUR_TURN("not_our_turn");

    private final String word;

    Result(String word) {
      this.word = word;
    }
  }

  private Result round() {
    var mine = turn.take();
    try {
      if (mine.isEmpty()
          && Duration.between(lastWork, clock.instant()).abs().compareTo(maxWait) < 0) {
        return Result.NOT_OUR_TURN;
      }
      var outcome = tick.run();
      lastWork = clock.instant();
      if (!outcome.faults().isEmpty()) {
        tell("Prometheus: " + outcome.faults().getFirst().getMessage());
        return Result.PROMETHEUS;
      }
      tell("");
      return outcome.behind() ? Result.BEHIND : Result.DONE;
    } finally {
      mine.ifPresent(JdbiMeteringLock.HeldLock::close);
    }
  }

  /** Logs a problem only when it starts, changes or ends. */
  private void tell(String trouble) {
    if (trouble.equals(lastTrouble)) {
      return;
    }
    if (trouble.isEmpty()) {
      log.info("Metering recovered from: {}", lastTrouble);
    } else {
      log.warn("{}", trouble);
    }
    lastTrouble = trouble;
  }

  private boolean isClosed(Duration after) {
    try {
      return closed.await(after.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  /** Lets the round that is under way end, for at most 20 seconds. */
  @Override
  public void close() {
    closed.countDown();
    try {
      if (thread.isAlive() && !thread.join(STOP)) {
        thread.interrupt();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
