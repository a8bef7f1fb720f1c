package network.mandala.operator.funding;

import network.mandala.crds.project.ProjectReason;

/** The states that a project passes through as its balance falls. */
public enum FundingState {

  /** Everything runs. */
  FUNDED(ProjectReason.FUNDED),

  /** Everything runs, but suspension is near. */
  LOW(ProjectReason.BALANCE_LOW),

  /**
   * No pods, because the day's limit is spent. Funded stays True, so this time never counts toward
   * reclaiming volumes.
   */
  LIMITED(ProjectReason.SPENDING_LIMIT_REACHED),
  /** No pods, hosts answer 402; all data is kept. */
  SUSPENDED(ProjectReason.BALANCE_EXHAUSTED),

  /** Suspended, and the volumes are deleted. */
  RECLAIMED(ProjectReason.RECLAIMED);

  private final ProjectReason reason;

  FundingState(ProjectReason reason) {
    this.reason = reason;
  }

  ProjectReason reason() {
    return reason;
  }

  /** Whether it is stopped for lack of money. */
  public boolean isSuspended() {
    return this == SUSPENDED || this == RECLAIMED;
  }
}
