package network.mandala.ledger.journal;

/**
 * A request to move balance between two projects, by their IDs.
 *
 * @param key its idempotency key, among those of the sender
 */
public record Transfer(String from, String to, Portion portion, String key, String actor) {
  public Transfer {
    Portion.checkKey(key);
    if (from.equals(to)) {
      throw new MoveRefused("a project cannot transfer to itself: name another one");
    }
  }
}
