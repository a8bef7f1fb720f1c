package network.mandala.wallet.payment;

import network.mandala.accounting.money.Network;
import network.mandala.wallet.chain.TxId;

/**
 * A stored payment.
 *
 * @param projectId whom it is for
 * @param satoshis that it really pays
 * @param why explains the state; may be empty
 * @param everCredited whether an entry of the ledger was made for it
 * @param funded whether it is credited now
 * @param balanceAfter of the project after its first credit; 0 if it was never credited
 * @param working whether a replica has claimed it
 * @param attempts how often the network has been asked without a final answer
 * @param ageSeconds since it came
 */
record Payment(
    long id,
    TxId transaction,
    String prefix,
    Network network,
    String projectId,
    long satoshis,
    PaymentState state,
    String why,
    boolean everCredited,
    boolean funded,
    long balanceAfter,
    boolean working,
    int attempts,
    long ageSeconds) {

  /** The output that pays is the first, as BRC-105 has it. */
  static final int OUTPUT = 0;
}
