package network.mandala.ledger.journal;

import network.mandala.ledger.account.LockedAccount;
import network.mandala.ledger.grant.JdbiGrantedBalance;
import org.jdbi.v3.core.Handle;

/** Reads what may leave a project, for transfers, refunds and the funding of its key. */
final class JdbiBalanceParts {
  private JdbiBalanceParts() {}

  /** Reads on from {@code granted}, which was loaded before the account was locked. */
  static BalanceParts of(Handle tx, LockedAccount account, JdbiGrantedBalance granted) {
    long reversible =
        tx.createQuery(
                """
                select coalesce(sum(satoshis), 0) + (
                  select coalesce(sum(satoshis), 0) from deposit
                  where project_id = :project and state = 'OPEN' and credit_entry is not null)
                from bridge_payment
                where project_id = :project and credit_entry is not null and reversal_entry is null
                  and state not in ('MINED', 'TRUSTED')
                """)
            .bind("project", account.projectId())
            .mapTo(Long.class)
            .one();
    return BalanceParts.of(
        account.balances().tenantFunds(), granted.catchUp(tx).satoshis(), reversible);
  }
}
