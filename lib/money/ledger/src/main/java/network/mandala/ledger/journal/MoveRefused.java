package network.mandala.ledger.journal;

/** A transfer, refund or withdrawal is not possible. Nothing was written. */
public final class MoveRefused extends RuntimeException {
  public MoveRefused(String message) {
    super(message);
  }
}
