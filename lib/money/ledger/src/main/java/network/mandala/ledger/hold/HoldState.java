package network.mandala.ledger.hold;

/** The state of a hold. Only OPEN can change. */
public enum HoldState {
  /** It is reserved. */
  OPEN,
  /** It was spent, all or a part. */
  CAPTURED,
  /** It went back, as it was not needed. */
  RELEASED,
  /** It went back, as its time was over. */
  EXPIRED
}
