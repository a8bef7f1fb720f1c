package network.mandala.ledger.wallet;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import network.mandala.ledger.journal.Entry;
import network.mandala.ledger.journal.JdbiMoves;
import network.mandala.ledger.journal.KeyReused;
import network.mandala.ledger.journal.MoveRefused;
import network.mandala.ledger.project.UnknownProject;
import org.jdbi.v3.core.Handle;

/** Records withdrawals and refunds. The bridge, which has the keys, pays them. */
final class JdbiWithdrawals {
  private static final String SAME =
      "address = :address and project_id <=> :project and asked <=> :asked";

  private JdbiWithdrawals() {}

  static Wallets.Requested request(Handle tx, WithdrawalRequest request) {
    var network = request.address().network().name().toLowerCase(Locale.ROOT);
    tx.createQuery("select network from bridge_wallet where network = :network for update")
        .bind("network", network)
        .mapTo(String.class)
        .one();
    var earlier = request.key() == null ? findRecent(tx, request) : findByKey(tx, request);
    if (earlier.isPresent()) {
      return new Wallets.Requested(get(tx, earlier.get()), true);
    }
    var key = Objects.requireNonNullElseGet(request.key(), () -> UUID.randomUUID().toString());
    var debit = request.projectId() == null ? null : debit(tx, request, network, key);
    var asked = request.portion().satoshis();
    long id =
        tx.createUpdate(
                """
                insert into bridge_withdrawal (idempotency_key, network, address, project_id, asked,
                  satoshis, state, why, debit_entry, actor, requested_at)
                values (:key, :network, :address, :project, :asked, :satoshis, 'WAITING', '',
                  :debit, left(:actor, 200), utc_timestamp(6))
                """)
            .bind("key", key)
            .bind("network", network)
            .bind("address", request.address().toString())
            .bind("project", request.projectId())
            .bind("asked", asked)
            .bind("satoshis", debit == null ? asked : Long.valueOf(-debit.amount().value()))
            .bind("debit", debit == null ? null : Long.valueOf(debit.id()))
            .bind("actor", request.actor())
            .executeAndReturnGeneratedKeys()
            .mapTo(Long.class)
            .one();
    return new Wallets.Requested(get(tx, id), false);
  }

  private static Entry debit(Handle tx, WithdrawalRequest request, String network, String key) {
    var id = request.projectId();
    var own =
        tx.createQuery("select lower(network) from project where project_id = :id")
            .bind("id", id)
            .mapTo(String.class)
            .findOne()
            .orElseThrow(() -> new UnknownProject(id));
    if (!own.equals(network)) {
      throw new MoveRefused(
          "the project's balance is on %snet, and %s is an address of %snet"
              .formatted(own, request.address(), network));
    }
    return JdbiMoves.refund(
        tx, id, request.portion(), key, request.address().toString(), request.actor());
  }

  /**
   * Asking for all again cannot pay twice, so it is the same request only until it is confirmed.
   */
  private static Optional<Long> findRecent(Handle tx, WithdrawalRequest request) {
    return tx.createQuery(
            "select id from bridge_withdrawal where "
                + SAME
                + " and (state in ('WAITING', 'PAYING') or (state = 'PAID' and asked is not null"
                + " and requested_at > utc_timestamp(6) - interval 1 day)) order by id desc limit 1")
        .bind("address", request.address().toString())
        .bind("project", request.projectId())
        .bind("asked", request.portion().satoshis())
        .mapTo(Long.class)
        .findOne();
  }

  private static Optional<Long> findByKey(Handle tx, WithdrawalRequest request) {
    return tx.createQuery(
            "select id, address, " + SAME + " from bridge_withdrawal where idempotency_key = :key")
        .bind("key", request.key())
        .bind("address", request.address().toString())
        .bind("project", request.projectId())
        .bind("asked", request.portion().satoshis())
        .map(
            (row, _) -> {
              if (!row.getBoolean(3)) {
                throw new KeyReused(request.key(), "a payment to " + row.getString(2), "this one");
              }
              return row.getLong(1);
            })
        .findOne();
  }

  static Withdrawal get(Handle tx, long id) {
    return tx.createQuery(
            """
            select w.*, s.txid, s.fee, s.state as spend_state, s.why as spend_why
            from bridge_withdrawal w left join bridge_spend s on s.id = w.spend_id where w.id = :id
            """)
        .bind("id", id)
        .map((row, _) -> read(row))
        .one();
  }

  private static Withdrawal read(ResultSet row) throws SQLException {
    var state = row.getString("state");
    return new Withdrawal(
        row.getLong("id"),
        row.getString("idempotency_key"),
        row.getString("address"),
        row.getString("project_id"),
        switch (state) {
          case "WAITING" -> Withdrawal.State.WAITING;
          case "FAILED" -> Withdrawal.State.FAILED;
          default ->
              switch (row.getString("spend_state")) {
                case "MINED" -> Withdrawal.State.CONFIRMED;
                case "SEEN" -> Withdrawal.State.SENT;
                default -> Withdrawal.State.SIGNED;
              };
        },
        row.getObject("satoshis", Long.class),
        row.getObject("fee", Long.class),
        row.getString("txid"),
        row.getString(state.equals("PAYING") ? "spend_why" : "why"));
  }
}
