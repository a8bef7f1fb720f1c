package network.mandala.wallet.payment;

import network.mandala.wallet.chain.Arc;
import network.mandala.wallet.chain.BlockHeaders;

/** How payments are verified. */
public sealed interface Verifier {
  /** Miners, and block headers that the installation trusts. */
  record Chain(Arc broadcaster, BlockHeaders headers) implements Verifier {}

  /** Without the network; for testnet only. */
  record TrustedTest() implements Verifier {}

  /**
   * Payments are not taken.
   *
   * @param why for callers
   */
  record None(String why) implements Verifier {}
}
