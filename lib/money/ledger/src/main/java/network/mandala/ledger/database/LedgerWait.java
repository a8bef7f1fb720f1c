package network.mandala.ledger.database;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for a database that does not answer yet. */
public final class LedgerWait {
  private static final Logger log = LoggerFactory.getLogger(LedgerWait.class);
  private static final long RETRY_SECONDS = 2;

  private LedgerWait() {}

  /**
   * Gives the pool several of its connection timeouts to make its first connection. If there is
   * none then, the next call that needs one says why.
   */
  public static void forFirstConnection(LedgerDatabase database, int attempts) {
    for (int attempt = 0; attempt < attempts; attempt++) {
      try {
        database.read(handle -> handle.getConnection());
        return;
      } catch (LedgerUnavailable e) {
        if (e.why() != LedgerUnavailable.Cause.UNREACHABLE) {
          return;
        }
      }
    }
  }

  /** Repeats {@code setup} while the ledger is unavailable; false if the process stops first. */
  public static boolean retry(Runnable setup, CountDownLatch stopping) {
    try {
      while (stopping.getCount() > 0) {
        try {
          setup.run();
          return true;
        } catch (LedgerUnavailable e) {
          if (TrainingRun.isActive()) {
            return true;
          }
          log.warn("Waiting for the ledger: {}", e.getMessage());
          var _ = stopping.await(RETRY_SECONDS, TimeUnit.SECONDS);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return false;
  }
}
