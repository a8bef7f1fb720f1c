package network.mandala.ledger.wallet;

/**
 * A withdrawal or refund, and how far it is.
 *
 * @param projectId null unless it is a refund
 * @param satoshis that arrive; null until the bridge has counted all that the wallet has
 * @param transaction null until it is signed, as is the fee
 * @param why for display; may be empty
 */
public record Withdrawal(
    long id,
    String key,
    String address,
    String projectId,
    State state,
    Long satoshis,
    Long feeSatoshis,
    String transaction,
    String why) {

  /** The steps, in order. */
  public enum State {
    /** For the bridge, or for the wallet's change to be confirmed. */
    WAITING,
    /** The network has not accepted its transaction yet. */
    SIGNED,
    SENT,
    CONFIRMED,
    /** Nothing was paid. A refund's satoshis return to the balance. */
    FAILED
  }
}
