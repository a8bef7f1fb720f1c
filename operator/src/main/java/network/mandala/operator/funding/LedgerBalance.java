package network.mandala.operator.funding;

import java.time.Instant;

/**
 * A project's balance in the ledger.
 *
 * @param satoshis may be negative
 * @param perHour recent spending; null if unknown
 * @param asOf when the balance last changed
 * @param reachedLimit the daily limit in satoshis if it is spent; else null
 */
public record LedgerBalance(long satoshis, Long perHour, Instant asOf, Long reachedLimit) {
  public LedgerBalance(long satoshis, Long perHour, Instant asOf) {
    this(satoshis, perHour, asOf, null);
  }

  LedgerBalance withReachedLimit(Long limit) {
    return new LedgerBalance(satoshis, perHour, asOf, limit);
  }
}
