package network.mandala.ledger.archive;

import java.util.Map;
import java.util.TreeMap;

/**
 * What a project's entries and receipts come to, up to a point. An audit can go on from there.
 *
 * @param entryId of the last entry
 * @param entries how many there are up to it
 * @param balances the sums of their lines, by account; an account that is not in it has 0
 * @param debitedSatoshis the sum of those of kind DEBIT
 * @param sequence of the last receipt
 * @param receiptHash of the last receipt
 * @param firstKey that signed the first receipt; empty without receipts
 * @param millisatoshis the sum of the receipts
 * @param carries what the last charge of each item left
 */
public record Position(
    long entryId,
    long entries,
    Map<String, Long> balances,
    long debitedSatoshis,
    long sequence,
    String receiptHash,
    String firstKey,
    long millisatoshis,
    Map<String, Long> carries) {
  /** Before the first entry and the first receipt. */
  public static final Position START =
      new Position(0, 0, Map.of(), 0, 0, "0".repeat(64), "", 0, Map.of());

  public Position {
    balances = new TreeMap<>(balances);
    carries = new TreeMap<>(carries);
  }

  /** Whether it is at or past the other, in both entries and receipts. */
  public boolean covers(Position other) {
    return entryId >= other.entryId && sequence >= other.sequence;
  }

  public String json() {
    return ArchiveJson.write(this);
  }

  /**
   * @throws DamagedArchive if it is not what {@link #json} wrote
   */
  public static Position parse(String json) {
    return ArchiveJson.read(json, Position.class, "the audit's position");
  }
}
