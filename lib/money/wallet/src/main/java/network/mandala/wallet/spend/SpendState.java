package network.mandala.wallet.spend;

/** The state of a wallet transaction. */
enum SpendState {
  /** Stored, but perhaps not yet broadcast. */
  SIGNED,
  /** Broadcast, but not yet seen on the network. */
  SENT,
  /** The network has seen it. */
  SEEN,
  /** It conflicts with another transaction; either may win. */
  CONTESTED,
  /** A miner refuses it. Others may still mine it, so what it spends is kept for some hours. */
  REJECTED,
  /** It is in a block of the longest chain. */
  MINED,
  /** It will not be in a block; what it spent is free again. */
  REFUSED
}
