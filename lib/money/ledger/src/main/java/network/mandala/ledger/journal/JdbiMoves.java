package network.mandala.ledger.journal;

import java.util.List;
import network.mandala.accounting.money.EntryKind;
import network.mandala.ledger.account.Amounts;
import network.mandala.ledger.account.JdbiAccountRows;
import network.mandala.ledger.account.LockedAccount;
import network.mandala.ledger.archive.JdbiArchives;
import network.mandala.ledger.project.UnknownProject;
import org.jdbi.v3.core.Handle;

/**
 * Transfers and refunds. Their entries are of kind ADJUSTMENT, which every version reads, and their
 * keys begin with {@code transfer:} and {@code refund:}.
 */
public final class JdbiMoves {
  private JdbiMoves() {}

  private record Party(String name, String network, boolean closed) {}

  /** As {@link Journal#transfer}. */
  static Entry transfer(Handle tx, Transfer transfer) {
    var accounts = JdbiAccountRows.lock(tx, List.of(transfer.from(), transfer.to()));
    var sender = party(tx, transfer.from());
    var receiver = party(tx, transfer.to());
    var key = "transfer:" + transfer.from() + ":" + transfer.key();
    var earlier = JdbiPostings.find(tx, key + ":in");
    if (earlier.isPresent()) {
      requireSame(earlier.get().entry(), transfer);
      return JdbiPostings.find(tx, key + ":out").orElseThrow().entry();
    }
    requireReachable(sender, receiver);
    var parts = parts(tx, accounts.get(transfer.from()));
    long spent = accounts.get(transfer.from()).balances().providerRevenue();
    long staying = Math.max(0, transfer.firstDepositSatoshis() - spent);
    long satoshis = parts.take(transfer.portion(), staying, sender.name());
    long paid = Math.min(satoshis, parts.paid());
    // What was granted arrives as granted, so that it cannot move on or be refunded.
    var arriving = new Amounts(satoshis, 0, 0, 0, -paid, paid - satoshis);
    var from = "Transfer from project " + sender.name();
    var to = "Transfer to project " + receiver.name();
    post(tx, accounts.get(transfer.to()), key + ":in", arriving, from, transfer.actor());
    return post(
        tx, accounts.get(transfer.from()), key + ":out", arriving.negated(), to, transfer.actor());
  }

  /** Takes what the wallet is to pay back. {@link JdbiTopUps#reverse} undoes it. */
  public static Entry refund(
      Handle tx, String projectId, Portion portion, String key, String address, String actor) {
    var account = JdbiAccountRows.lock(tx, projectId);
    long satoshis = parts(tx, account).take(portion, 0, party(tx, projectId).name());
    var leaving = new Amounts(-satoshis, 0, 0, 0, satoshis, 0);
    return post(tx, account, "refund:" + key, leaving, "Refund to " + address, actor);
  }

  private static void requireSame(Entry received, Transfer transfer) {
    var asked = transfer.portion().satoshis();
    if (!received.projectId().equals(transfer.to())
        || (asked != null && asked != received.amount().value())) {
      throw new KeyReused(
          transfer.key(),
          "a transfer of %d sat to project %s"
              .formatted(received.amount().value(), received.projectId()),
          "this one");
    }
  }

  private static void requireReachable(Party sender, Party receiver) {
    if (receiver.closed()) {
      throw new MoveRefused("project " + receiver.name() + " is deleted: name another one");
    }
    if (!sender.network().equals(receiver.network())) {
      throw new MoveRefused(
          "projects %s and %s are on different networks: testnet and mainnet balances do not mix"
              .formatted(sender.name(), receiver.name()));
    }
  }

  private static BalanceParts parts(Handle tx, LockedAccount account) {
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
    long vouchers =
        tx.createQuery(
                """
                select coalesce(sum(tenant_funds), 0) from entry use index (once)
                where idempotency_key like 'voucher:%' and project_id = :project
                """)
            .bind("project", account.projectId())
            .mapTo(Long.class)
            .one();
    return BalanceParts.of(
        account.balances(), vouchers, reversible, earned(tx, account.projectId()));
  }

  /** All that a project's agents have ever earned, in satoshis. */
  static long earned(Handle tx, String projectId) {
    var sql =
        "select satoshis - share from agent_call_day where project_id = :project and side ="
            + " 'EARNED'";
    return JdbiArchives.ifMigrated(
            () -> tx.createQuery(sql).bind("project", projectId).mapTo(Long.class).list())
        .stream()
        .mapToLong(Long::longValue)
        .sum();
  }

  private static Party party(Handle tx, String projectId) {
    return tx.createQuery("select name, network, closed_at from project where project_id = :id")
        .bind("id", projectId)
        .map((row, _) -> new Party(row.getString(1), row.getString(2), row.getObject(3) != null))
        .findOne()
        .orElseThrow(() -> new UnknownProject(projectId));
  }

  private static Entry post(
      Handle tx, LockedAccount account, String key, Amounts lines, String reason, String actor) {
    return JdbiPostings.post(
        tx,
        account,
        new Posting(key, EntryKind.ADJUSTMENT, account.projectId(), lines, reason, actor));
  }
}
