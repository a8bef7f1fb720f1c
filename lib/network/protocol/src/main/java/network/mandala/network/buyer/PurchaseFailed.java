package network.mandala.network.buyer;

/** No provider delivered. */
public final class PurchaseFailed extends Exception {
  private static final long serialVersionUID = 1L;

  /** How far it got. */
  public enum Reason {
    INVALID_ORDER,
    NO_PEERS,
    NO_CLAIMS,
    NOT_DELIVERED,
    /** A provider may have charged a prepaid balance, so no other one was tried. */
    MAY_BE_CHARGED
  }

  private final Reason reason;

  PurchaseFailed(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
