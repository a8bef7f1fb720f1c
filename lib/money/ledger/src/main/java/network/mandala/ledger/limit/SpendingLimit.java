package network.mandala.ledger.limit;

/**
 * A project's daily limit, and what counts against it.
 *
 * @param satoshisPerDay null: there is no limit
 * @param spentTodaySatoshis charged since 00:00 UTC, by the database's clock
 * @param heldSatoshis reserved for calls and jobs that still run
 */
public record SpendingLimit(Long satoshisPerDay, long spentTodaySatoshis, long heldSatoshis) {
  /** All satoshis that exist. */
  public static final long MAX_SATOSHIS = 2_100_000_000_000_000L;

  public boolean isReached() {
    return satoshisPerDay != null && spentTodaySatoshis >= satoshisPerDay;
  }

  /** What can still be reserved today. */
  public long leftSatoshis() {
    return satoshisPerDay == null
        ? Long.MAX_VALUE
        : Math.max(0, satoshisPerDay - spentTodaySatoshis - heldSatoshis);
  }
}
