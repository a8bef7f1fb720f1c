package network.mandala.wallet.chain;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The result of verifying a transaction offline.
 *
 * @param subject the transaction
 * @param unproven those that are unconfirmed, the oldest first; the subject is the last, or not
 *     among them if it is in a block
 * @param all by name, also those whose outputs are spent
 * @param roots that must be on the longest chain
 * @param unchecked inputs whose scripts are of a kind that is not executed here
 */
public record SpvProof(
    Transaction subject,
    List<Transaction> unproven,
    Map<TxId, Transaction> all,
    Set<ChainRoot> roots,
    int unchecked) {
  private static final int MAX_UNPROVEN = 100;
  private static final int MAX_INPUTS = 2000;

  /**
   * Checks that each transaction is mined or spends earlier ones in the bundle, that nothing is
   * spent twice or overspent, and that signatures are valid.
   *
   * @throws InvalidChainData says what is wrong
   */
  public static SpvProof of(AtomicBeef atomic) {
    return new SpvProofCheck(atomic, MAX_UNPROVEN, MAX_INPUTS).run();
  }
}
