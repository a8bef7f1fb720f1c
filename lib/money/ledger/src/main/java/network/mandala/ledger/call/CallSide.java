package network.mandala.ledger.call;

import network.mandala.accounting.receipt.CallReceiptBody;

/** A project's part in a call. */
public enum CallSide {
  PAID("payer"),
  EARNED("payee");

  private final String party;

  CallSide(String party) {
    this.party = party;
  }

  /** The table of live calls with this side's index, and a condition on {@code :project}. */
  String liveRows() {
    return "agent_call force index (by_%1$s) where %1$s_id = :project".formatted(party);
  }

  String projectOf(CallReceiptBody body) {
    return this == PAID ? body.payerId() : body.projectId();
  }
}
