package network.mandala.wallet.deposit;

import java.time.Duration;

/**
 * How often the watcher asks.
 *
 * @param interval for the current address of a project that exists
 */
record Schedule(Duration interval) {
  private static final int RARE = 60;

  /** For an address that a person waits for, and for the chain's height. */
  Duration often() {
    return interval.dividedBy(12);
  }

  /** For deleted projects and earlier keys. */
  Duration rarely() {
    return interval.multipliedBy(RARE);
  }

  /** Doubles from {@link #often} up to {@link #rarely}. */
  Duration after(int attempts) {
    var delay = often().multipliedBy(1L << Math.min(attempts, 10));
    return delay.compareTo(rarely()) < 0 ? delay : rarely();
  }
}
