package network.mandala.ledger.project;

/** Why a project cannot have the account that exists under its ID. */
public enum AccountConflict {
  /** The account's satoshis are of the other network, whether it is open or closed. */
  OTHER_NETWORK("is on another network"),
  /** The project that had this ID was deleted. */
  CLOSED("is closed, because a project with this ID was deleted");

  private final String predicate;

  AccountConflict(String predicate) {
    this.predicate = predicate;
  }

  /** For messages. */
  public String describe(String projectId) {
    return "the account " + projectId + " " + predicate;
  }
}
