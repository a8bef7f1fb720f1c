package network.mandala.ledger.journal;

import java.util.List;
import network.mandala.ledger.database.LedgerDatabase;

/** Tells a payer who waits that a deposit has reached the balance. */
public record JdbiCreditedDeposits(LedgerDatabase database) {
  /** What one transaction has brought a project. */
  public record Credit(String txid, long satoshis) {}

  /** The newest 50, newest first. */
  public List<Credit> latest(String projectId) {
    return database.read(
        tx ->
            tx.createQuery(
                    """
                    select txid, sum(satoshis) from deposit
                    where project_id = :project and credit_entry is not null
                    group by txid order by max(credit_entry) desc limit 50
                    """)
                .bind("project", projectId)
                .map((row, _) -> new Credit(row.getString(1), row.getLong(2)))
                .list());
  }
}
