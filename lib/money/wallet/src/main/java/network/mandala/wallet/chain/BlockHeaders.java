package network.mandala.wallet.chain;

import java.util.Set;

/** A trusted source of block headers. */
public interface BlockHeaders {
  /**
   * Whether all of these blocks are on the longest chain. It may take seconds.
   *
   * @throws ChainServiceUnavailable if that cannot be asked now
   */
  Verdict check(Set<ChainRoot> roots);

  /** What is known of them. */
  enum Verdict {
    ON_LONGEST_CHAIN,
    /** At least one is not. */
    NOT_ON_IT,
    /** The source has not seen so high a block yet. */
    NOT_KNOWN_YET
  }
}
