package network.mandala.ledger.wallet;

import java.util.List;

/** What the installation's wallets hold and where it went. */
public interface Wallets {
  /** Of both networks. */
  List<WalletFunds> funds();

  /** The newest first. */
  List<WalletSpend> spends(int most);

  /**
   * Records a payment for the bridge to make. A refund leaves its project's balance at once.
   *
   * @throws network.mandala.ledger.journal.MoveRefused if the balance or the address does not fit
   */
  Requested withdraw(WithdrawalRequest request);

  Withdrawal withdrawal(long id);

  /**
   * @param repeated it was recorded before, and nothing more is paid
   */
  record Requested(Withdrawal withdrawal, boolean repeated) {}
}
