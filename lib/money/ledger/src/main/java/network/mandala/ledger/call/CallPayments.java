package network.mandala.ledger.call;

import java.time.Instant;
import java.util.Optional;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.receipt.CallReceipt;
import network.mandala.ledger.apikey.BudgetSpent;
import network.mandala.ledger.hold.HoldSettled;
import network.mandala.ledger.hold.InsufficientFunds;
import network.mandala.ledger.project.UnknownProject;

/** Moves the money of calls. Every method can be repeated. Thread-safe. */
public interface CallPayments {
  /**
   * The network on which a project's agents are paid.
   *
   * @throws CallRefused if the project takes no calls
   */
  Network networkOf(String project);

  /**
   * Reserves the price. It never makes a debt.
   *
   * @throws CallRefused if these two cannot have a call, or the ID belongs to another one
   * @throws InsufficientFunds if the balance or the daily limit is too low
   * @throws BudgetSpent if the key's budget is
   * @throws UnknownProject if the payer has no account
   */
  void hold(NewCall call);

  /**
   * Charges the price that was held, and credits it less the provider's share to the agent's
   * project, even if either has been closed or blocked since.
   *
   * @return empty if nothing was held for this call
   * @throws HoldSettled if the hold was released or has expired
   */
  Optional<CallReceipt> capture(String callId);

  /**
   * Gives back what is still held for this call. A captured one stays paid.
   *
   * @return the payer's ID; empty if nothing was held any more
   */
  Optional<String> release(String callId);

  /** Releases the holds of calls whose time is over, and returns how many. */
  int expire(Instant now);
}
