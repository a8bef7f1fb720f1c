package network.mandala.ledger.project;

/** A project cannot have the account that exists under its ID. Nothing was written. */
public final class AccountRefused extends RuntimeException {
  AccountRefused(AccountConflict conflict, String projectId) {
    super(conflict.describe(projectId) + ": create a project with a new ID");
  }
}
