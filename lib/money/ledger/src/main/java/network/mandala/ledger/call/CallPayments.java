package network.mandala.ledger.call;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.receipt.CallReceipt;
import network.mandala.ledger.apikey.BudgetSpent;
import network.mandala.ledger.hold.HoldSettled;
import network.mandala.ledger.hold.InsufficientFunds;
import network.mandala.ledger.project.UnknownProject;

/** Moves the money of calls. Every method can be repeated. Thread-safe. */
public interface CallPayments {
  /** The most calls of one hold. It bounds how long a settlement locks two accounts. */
  int MAX_CALLS = 1024;

  /**
   * The network on which a project's agents are paid.
   *
   * @throws CallRefused if the project takes no calls
   */
  Network networkOf(String project);

  /**
   * Reserves the price of one call, and of up to {@code wanted} while the payer has plenty. It
   * never makes a debt.
   *
   * @return a receipt for each reserved call, in the order in which they are charged
   * @throws CallRefused if these two cannot have a call, or the ID belongs to another one
   * @throws InsufficientFunds if the balance or the daily limit is too low
   * @throws BudgetSpent if the key's budget is
   * @throws UnknownProject if the payer has no account
   */
  List<CallReceipt> hold(NewCall call, int wanted);

  /**
   * Charges the first calls of a hold, as {@link #capture} does, and releases what no call needs
   * any more. A repeated or overtaken report changes nothing.
   *
   * @param succeeded how many calls have, including those reported before
   * @param running for how many the money stays held
   * @return the payer's ID, if this has closed the hold
   * @throws HoldSettled if the hold has expired
   */
  Optional<String> charge(String callId, int succeeded, int running);

  /** Returns and throws what {@link #capture} would, and charges nothing. */
  Optional<CallReceipt> findReceipt(String callId);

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
