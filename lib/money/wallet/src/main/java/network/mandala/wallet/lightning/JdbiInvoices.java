package network.mandala.wallet.lightning;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.mandala.accounting.money.Satoshis;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.database.RowClaims;
import network.mandala.ledger.journal.JdbiTopUps;
import org.jdbi.v3.core.Handle;

/** Invoices in the ledger's database, by its clock. */
record JdbiInvoices(LedgerDatabase database) {
  private static final RowClaims CLAIMS =
      RowClaims.leasing("bridge_invoice", Duration.ofMinutes(1));

  /** Those that can still be paid. */
  int countOpen(String projectId) {
    return database.read(
        tx ->
            tx.createQuery(
                    """
                    select count(*) from bridge_invoice
                    where project_id = :project and expires_at > utc_timestamp() and not paid
                    """)
                .bind("project", projectId)
                .mapTo(int.class)
                .one());
  }

  void add(
      String id, String projectId, String request, long satoshis, long btcSatoshis, Duration life) {
    database.inTransaction(
        tx ->
            tx.createUpdate(
                    """
                    insert into bridge_invoice (payment_hash, project_id, payment_request, satoshis,
                      btc_satoshis, expires_at, due_at)
                    values (:id, :project, :request, :satoshis, :btc,
                      utc_timestamp() + interval :life second, utc_timestamp(6))
                    on duplicate key update id = id
                    """)
                .bind("id", id)
                .bind("project", projectId)
                .bind("request", request)
                .bind("satoshis", satoshis)
                .bind("btc", btcSatoshis)
                .bind("life", life.toSeconds())
                .execute());
  }

  Optional<TopUpInvoice> find(String id) {
    return database.read(tx -> find(tx, "payment_hash", id));
  }

  List<TopUpInvoice> claimDue(int most) {
    return database.inTransaction(
        tx ->
            CLAIMS.takeDue(tx, most).stream().flatMap(id -> find(tx, "id", id).stream()).toList());
  }

  /** The entry's key makes this safe to repeat. */
  void credit(TopUpInvoice invoice) {
    database.inTransaction(
        tx -> {
          JdbiTopUps.credit(
              tx,
              invoice.projectId(),
              Satoshis.of(invoice.satoshis()),
              "lightning:" + invoice.id(),
              "Lightning payment of %d Bitcoin satoshis".formatted(invoice.btcSatoshis()),
              "mandala-bridge");
          return tx.execute(
              "update bridge_invoice set paid = true, due_at = null where payment_hash = ?",
              invoice.id());
        });
  }

  void askAgain(String id, Duration after) {
    database.inTransaction(
        tx ->
            tx.execute(
                """
                update bridge_invoice set leased_until = null, due_at = utc_timestamp(6) + interval ? second
                where payment_hash = ? and not paid
                """,
                after.toSeconds(),
                id));
  }

  void forgetUnpaid(String id) {
    database.inTransaction(
        tx -> tx.execute("delete from bridge_invoice where payment_hash = ? and not paid", id));
  }

  private static Optional<TopUpInvoice> find(Handle tx, String column, Object value) {
    return tx.createQuery(
            "select *, expires_at < utc_timestamp() - interval 1 hour as overdue from bridge_invoice where "
                + column
                + " = :value")
        .bind("value", value)
        .map(
            (row, _) ->
                new TopUpInvoice(
                    row.getString("payment_hash"),
                    row.getString("project_id"),
                    row.getString("payment_request"),
                    row.getLong("satoshis"),
                    row.getLong("btc_satoshis"),
                    row.getTimestamp("expires_at").toInstant(),
                    row.getBoolean("paid"),
                    row.getBoolean("overdue")))
        .findOne();
  }
}
