package network.mandala.ledger.wallet;

import network.mandala.accounting.money.Address;
import network.mandala.ledger.journal.Portion;

/**
 * What the provider wants the wallet to pay.
 *
 * @param projectId whose balance is refunded; null for the provider's own withdrawal
 * @param portion of that balance, or of the wallet
 * @param key its idempotency key; null: an equal, recent request counts as this one
 */
public record WithdrawalRequest(
    Address address, String projectId, Portion portion, String key, String actor) {
  public WithdrawalRequest {
    if (key != null) {
      Portion.checkKey(key);
    }
  }
}
