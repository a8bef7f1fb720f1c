package network.mandala.wallet.chain;

import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Verifies a broadcaster's claim that a transaction is mined. */
public final class Blocks {
  private static final Logger log = LoggerFactory.getLogger(Blocks.class);

  private Blocks() {}

  /**
   * Downgrades Mined to Seen unless the block header confirms it.
   *
   * @throws ChainServiceUnavailable if the header cannot be asked for now
   */
  public static BroadcastStatus verified(
      BlockHeaders headers, TxId transaction, BroadcastStatus report) {
    if (!(report instanceof BroadcastStatus.Mined mined)) {
      return report;
    }
    try {
      var root = MerklePath.parse(mined.path()).rootFor(transaction);
      if (headers.check(Set.of(root)) == BlockHeaders.Verdict.ON_LONGEST_CHAIN) {
        return report;
      }
    } catch (InvalidChainData e) {
      log.debug("The proof of {} is invalid: {}", transaction, e.getMessage());
    }
    return new BroadcastStatus.Seen();
  }
}
