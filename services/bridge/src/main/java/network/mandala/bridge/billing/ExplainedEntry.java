package network.mandala.bridge.billing;

import java.util.Optional;
import network.mandala.accounting.receipt.Receipt;
import network.mandala.ledger.journal.Entry;

/**
 * A ledger entry and the receipt that explains it.
 *
 * @param receipt of a charge for usage; null: there is none
 */
public record ExplainedEntry(Entry entry, Receipt receipt) {

  public Optional<Receipt> findReceipt() {
    return Optional.ofNullable(receipt);
  }

  /** Whether the project had less afterward. */
  public boolean isDebit() {
    return entry.amount().isNegative();
  }
}
