package network.mandala.wallet.payment;

/** The state of a payment. */
public enum PaymentState {
  /** Verified offline; not yet accepted by a broadcaster. */
  RECEIVED,
  /** Broadcast, but not yet seen on the network. */
  BROADCAST,
  /** Another transaction spends the same, and nothing is credited: either may win. */
  CONTESTED,
  /** The network has seen it, and it is credited. */
  SEEN,
  /** It is in a block of the longest chain, and credited. */
  MINED,
  /** Credited in test mode, without checking the network. */
  TRUSTED,
  /** Rejected by the network; credited only if it is mined anyway. */
  REJECTED,
  /**
   * It was credited, and turned out to be refused or spent twice: the credit is undone, and comes
   * back if it is mined anyway.
   */
  REVERSED
}
