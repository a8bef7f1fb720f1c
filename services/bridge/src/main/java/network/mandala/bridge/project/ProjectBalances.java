package network.mandala.bridge.project;

import network.mandala.crds.project.Project;
import network.mandala.ledger.account.Accounts;
import network.mandala.ledger.project.UnknownProject;

/** Reads balances from the ledger, because a Project's status lags by some seconds. */
public record ProjectBalances(Accounts accounts) {

  /** Satoshis; 0 until the project has its account. */
  public long of(Project project) {
    var status = project.getStatus();
    try {
      return status == null || status.projectId() == null
          ? 0
          : accounts.balance(status.projectId()).value();
    } catch (UnknownProject notYet) {
      return 0;
    }
  }
}
