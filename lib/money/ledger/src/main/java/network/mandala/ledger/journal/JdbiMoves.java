package network.mandala.ledger.journal;

import java.util.List;
import network.mandala.accounting.money.EntryKind;
import network.mandala.ledger.account.Amounts;
import network.mandala.ledger.account.JdbiAccountRows;
import network.mandala.ledger.account.LockedAccount;
import network.mandala.ledger.grant.JdbiGrantedBalance;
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
    var granted = JdbiGrantedBalance.load(tx, transfer.from());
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
    var parts = JdbiBalanceParts.of(tx, accounts.get(transfer.from()), granted);
    long spent = accounts.get(transfer.from()).balances().providerRevenue();
    long staying = Math.max(0, transfer.firstDepositSatoshis() - spent);
    long satoshis = parts.take(transfer.portion(), staying, sender.name());

    // What was granted arrives as granted, so that it cannot move on or be refunded.
    var arriving = parts.leaving(satoshis).negated();
    var from = "Transfer from project " + sender.name();
    var to = "Transfer to project " + receiver.name();
    post(tx, accounts.get(transfer.to()), key + ":in", arriving, from, transfer.actor());
    return post(
        tx, accounts.get(transfer.from()), key + ":out", arriving.negated(), to, transfer.actor());
  }

  /** Takes what the wallet is to pay back. {@link JdbiTopUps#reverse} undoes it. */
  public static Entry refund(
      Handle tx, String projectId, Portion portion, String key, String address, String actor) {
    var granted = JdbiGrantedBalance.load(tx, projectId);
    var account = JdbiAccountRows.lock(tx, projectId);
    var parts = JdbiBalanceParts.of(tx, account, granted);
    var leaving = parts.leaving(parts.take(portion, 0, party(tx, projectId).name()));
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
