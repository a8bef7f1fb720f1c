package network.mandala.ledger.deposit;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import network.mandala.accounting.money.Network;
import network.mandala.ledger.database.LedgerDatabase;
import org.jdbi.v3.core.Handle;

/** Reads what the bridge's watcher stores, and leaves requests for it. */
public record JdbiDeposits(LedgerDatabase database) {
  /** Stands for an identity key where the provider itself asks. */
  public static final String PROVIDER = "provider";

  /** Among payers: every key. */
  public static final String ANYONE = "*";

  /** Of one project, until they are fetched. */
  public static final int MAX_NOTICES = 5;

  private static final Duration AWAITED = Duration.ofMinutes(15);

  /** The amount of a notice is unknown. This ranks it above dust. */
  private static final long NOTICE_SATOSHIS = 10_000;

  /** What one transaction pays to a project that is not credited yet. */
  public record Pending(String txid, long satoshis, int confirmations, int needed) {}

  /** An address that is offered since then, or no longer. */
  public record Change(String projectId, String address, boolean offered, Instant at) {}

  /** What became of a notice. */
  public enum Outcome {
    PAYS_PROJECT,
    PAYS_OTHERS,
    UNKNOWN_TRANSACTION
  }

  /** As it is written in rows. */
  public static String word(Network network) {
    return network.name().toLowerCase(Locale.ROOT);
  }

  /** The keys that may ask for an address; empty if the network is not watched. */
  public Optional<List<String>> findPayers(Network network) {
    return database.read(
        tx ->
            tx.createQuery("select payers from deposit_network where network = :network")
                .bind("network", word(network))
                .map((row, _) -> List.of(row.getString("payers").split(" ")))
                .findOne());
  }

  /** Gives a testnet project an address, for as long as this payer is listed. */
  public void permit(String projectId, String payer) {
    database.inOneStatement(
        tx -> tx.execute("insert ignore into deposit_permit values (?, ?)", projectId, payer));
  }

  /** Empty until the bridge has derived it, and where it takes no deposits. */
  public Optional<String> findAddress(String projectId) {
    return database.read(
        tx ->
            tx.createQuery(
                    """
                    select a.address from deposit_address a join project p using (project_id, network)
                    where a.project_id = :project and a.offered and p.closed_at is null
                    """)
                .bind("project", projectId)
                .mapTo(String.class)
                .findFirst());
  }

  /** By the database's clock, oldest first; of one moment, those withdrawn first. */
  public List<Change> changedSince(Instant when) {
    return database.read(
        tx ->
            tx.createQuery(
                    "select * from deposit_address where changed_at >= :when order by changed_at, offered")
                .bind("when", when)
                .map(
                    (row, _) ->
                        new Change(
                            row.getString("project_id"),
                            row.getString("address"),
                            row.getBoolean("offered"),
                            row.getTimestamp("changed_at").toInstant()))
                .list());
  }

  /** Has the address asked before all others for the next fifteen minutes. */
  public void markAwaited(String address, Instant now) {
    database.inOneStatement(
        tx ->
            tx.execute(
                "update deposit_address set awaited_until = ? where address = ?",
                now.plus(AWAITED),
                address));
  }

  /** The 50 largest. */
  public List<Pending> pending(String projectId) {
    return database.read(
        tx ->
            tx.createQuery(
                    """
                    select txid, sum(satoshis) total, min(confirmations) have, max(needed) need
                    from deposit
                    where project_id = :project and state in ('OPEN', 'HELD') and credit_entry is null
                    group by txid order by total desc, txid limit 50
                    """)
                .bind("project", projectId)
                .map(
                    (row, _) ->
                        new Pending(
                            row.getString("txid"),
                            row.getLong("total"),
                            row.getInt("have"),
                            row.getInt("need")))
                .list());
  }

  /** Has a transaction fetched; false if the project has too many notices open. */
  public boolean notice(String projectId, Network network, String txid, Instant now) {
    return database.inTransaction(
        tx -> {
          int open =
              tx.select(
                      "select count(*) from deposit_sighting where noticed_by = ? and txid <> ?",
                      projectId,
                      txid)
                  .mapTo(int.class)
                  .one();
          if (open < MAX_NOTICES) {
            queue(tx, projectId, network, txid, now);
          }
          return open < MAX_NOTICES;
        });
  }

  /** Has a transaction fetched that may have paid any address, even if that is spent by now. */
  public void recover(Network network, String txid) {
    database.inOneStatement(tx -> queue(tx, null, network, txid, Instant.EPOCH));
  }

  private static int queue(Handle tx, String projectId, Network network, String txid, Instant due) {
    return tx.createUpdate(
            """
            insert into deposit_sighting (network, txid, satoshis, noticed_by, due_at)
            values (:network, :txid, :satoshis, :project, :due)
            on duplicate key update satoshis = greatest(satoshis, :satoshis),
              missing = missing and due_at > :due
            """)
        .bind("network", word(network))
        .bind("txid", txid)
        .bind("satoshis", NOTICE_SATOSHIS)
        .bind("project", projectId)
        .bind("due", due)
        .execute();
  }

  /** Empty until the transaction was asked for. */
  public Optional<Outcome> findOutcome(String projectId, Network network, String txid) {
    return database.readAtOneMoment(
        tx -> {
          if (tx.select(
                  "select exists (select 1 from deposit where txid = ? and project_id = ?)",
                  txid,
                  projectId)
              .mapTo(boolean.class)
              .one()) {
            return Optional.of(Outcome.PAYS_PROJECT);
          }
          var missing =
              tx.select(
                      "select missing from deposit_sighting where network = ? and txid = ?",
                      word(network),
                      txid)
                  .mapTo(boolean.class)
                  .findOne();
          return missing.isEmpty()
              ? Optional.of(Outcome.PAYS_OTHERS)
              : missing.filter(is -> is).map(_ -> Outcome.UNKNOWN_TRANSACTION);
        });
  }
}
