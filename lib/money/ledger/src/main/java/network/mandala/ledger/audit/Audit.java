package network.mandala.ledger.audit;

/** Checks the ledger's consistency. It writes only how far it came. */
public interface Audit {
  /** Audits each project on its own snapshot; others may write meanwhile. */
  AuditReport run();
}
