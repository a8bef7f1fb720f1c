package network.mandala.ledger.journal;

/**
 * A request to move balance between two projects, by their IDs.
 *
 * @param key its idempotency key, among those of the sender
 * @param firstDepositSatoshis stay with the sender until it has spent as much
 */
public record Transfer(
    String from, String to, Portion portion, String key, String actor, long firstDepositSatoshis) {
  /** Without regard to a first deposit. */
  public Transfer(String from, String to, Portion portion, String key, String actor) {
    this(from, to, portion, key, actor, 0);
  }

  public Transfer {
    Portion.checkKey(key);
    if (from.equals(to)) {
      throw new MoveRefused("a project cannot transfer to itself: name another one");
    }
  }
}
