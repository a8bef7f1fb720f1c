package network.mandala.wallet.deposit;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.PlayAddress;
import network.mandala.accounting.money.Satoshis;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.deposit.JdbiDeposits;
import network.mandala.ledger.journal.JdbiTopUps;
import network.mandala.wallet.chain.ChainRoot;
import network.mandala.wallet.chain.Destination;
import network.mandala.wallet.chain.TxId;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.StatementContext;
import org.jspecify.annotations.Nullable;

/** Deposits of one network. A row, its ledger entry and its coin change in one transaction. */
record JdbiCredits(LedgerDatabase database, Network network) {
  private static final String ACTOR = "mandala-bridge";

  /** Of one transaction, so that thousands of outputs do not lock an account for long. */
  private static final int AT_ONCE = 200;

  private static final String SELECT =
      "select d.*, a.owner from deposit d join deposit_address a using (address) ";

  /** A credit, or with negative satoshis its reversal. */
  record Posted(String txid, String projectId, long satoshis) {}

  private record Row(
      String txid,
      int output,
      String address,
      String projectId,
      String owner,
      long satoshis,
      int needed,
      Long creditEntry,
      int reversals,
      Instant seenAt) {}

  boolean hasOpen() {
    return count("state = 'OPEN' limit 1") > 0;
  }

  long countHeld() {
    return count("state = 'HELD'");
  }

  private long count(String which) {
    return database.read(
        tx ->
            tx.select(
                    "select count(*) from (select 1 from deposit where network = ? and "
                        + which
                        + ") d",
                    word())
                .mapTo(long.class)
                .one());
  }

  /** The index lists these as mined, so those without a block are due now. */
  void wake(List<TxId> mined, Instant now) {
    if (!mined.isEmpty()) {
      database.inOneStatement(
          tx ->
              tx.createUpdate(
                      "update deposit set state = 'OPEN', due_at = :now where txid in (<ids>) and block_root is null")
                  .bind("now", now)
                  .bindList("ids", mined.stream().map(TxId::hex).toList())
                  .execute());
    }
  }

  /**
   * The largest that is due and was not checked at this height. It is postponed in case it fails.
   */
  Optional<TxId> take(long tip, Instant now, Schedule schedule) {
    return database.inTransaction(
        tx -> {
          var next =
              tx.select(
                      """
                      select txid, attempts from deposit
                      where network = ? and state = 'OPEN' and due_at <= ? and (block_root is null or checked_height != ?)
                      order by satoshis desc limit 1
                      """,
                      word(),
                      now,
                      tip)
                  .map((row, _) -> Map.entry(new TxId(row.getString(1)), row.getInt(2)))
                  .findOne();
          next.ifPresent(
              one ->
                  tx.execute(
                      "update deposit set attempts = attempts + 1, due_at = ? where txid = ? and state = 'OPEN'",
                      now.plus(schedule.after(one.getValue())),
                      one.getKey().hex()));
          return next.map(Map.Entry::getKey);
        });
  }

  /** The block in which it was last verified. */
  Optional<ChainRoot> findBlock(TxId id) {
    return database.read(
        tx ->
            tx.select(
                    "select block_height, block_root from deposit where txid = ? and block_root is not null order by checked_height desc limit 1",
                    id.hex())
                .map((row, _) -> new ChainRoot(row.getLong(1), new TxId(row.getString(2))))
                .findOne());
  }

  /**
   * Stores where a transaction is, with all that follows from it.
   *
   * @param block on the longest chain, and not above the tip; null if it is in none
   */
  List<Posted> apply(
      TxId id, @Nullable ChainRoot block, long tip, DepositKeys current, Instant now) {
    var posted = new ArrayList<Posted>();
    var outputs =
        database.read(
            tx ->
                tx.select(
                        "select output from deposit where txid = ? and network = ? and state = 'OPEN' order by project_id",
                        id.hex(),
                        word())
                    .mapTo(int.class)
                    .list());
    for (int from = 0; from < outputs.size(); from += AT_ONCE) {
      var some = outputs.subList(from, Math.min(from + AT_ONCE, outputs.size()));
      posted.addAll(
          database.inTransaction(
              tx ->
                  lock(tx, id, some).stream()
                      .flatMap(row -> apply(tx, row, block, tip, current, now).stream())
                      .toList()));
    }
    return posted;
  }

  /** In the order in which accounts are locked everywhere. */
  private static List<Row> lock(Handle tx, TxId id, List<Integer> outputs) {
    return tx.createQuery(
            SELECT
                + "where txid = :txid and output in (<outputs>) and state = 'OPEN' order by d.project_id for update of d")
        .bind("txid", id.hex())
        .bindList("outputs", outputs)
        .map(JdbiCredits::row)
        .list();
  }

  private Optional<Posted> apply(
      Handle tx, Row row, @Nullable ChainRoot block, long tip, DepositKeys current, Instant now) {
    int confirmations = block == null ? 0 : Math.clamp(tip - block.height() + 1, 1, 1_000_000);
    var step =
        DepositStep.decide(
            new DepositStep.Open(
                row.needed(),
                row.creditEntry() != null,
                row.owner().equals(current.owner()),
                Duration.between(row.seenAt(), now)),
            confirmations);
    tx.createUpdate(
            """
            update deposit
            set state = :state, confirmations = :confirmations, block_height = :height, block_root = :root,
              checked_height = :tip, coin_id = :coin,
              attempts = if(:confirmations > 0, 0, attempts), due_at = if(:confirmations > 0, :now, due_at)
            where txid = :txid and output = :output
            """)
        .bind("state", step.state())
        .bind("confirmations", confirmations)
        .bind("height", block == null ? null : (Long) block.height())
        .bind("root", block == null ? null : block.root().hex())
        .bind("tip", tip)
        .bind(
            "coin",
            step.isFinal() && !PlayAddress.is(row.address()) ? (Long) addCoin(tx, row) : null)
        .bind("now", now)
        .bind("txid", row.txid())
        .bind("output", row.output())
        .execute();
    return switch (step.money()) {
      case NOTHING -> Optional.empty();
      case CREDIT -> Optional.of(credit(tx, row));
      case REVERSE -> Optional.of(reverse(tx, row));
    };
  }

  /** Credits what was paid to earlier keys and has left the wallet in a mined transaction. */
  List<Posted> creditSwept() {
    return database.inTransaction(
        tx -> {
          var rows =
              tx.select(
                      SELECT
                          + """
                          join bridge_coin c on c.id = d.coin_id join bridge_spend s on s.id = c.spend_id
                          where d.network = ? and d.state = 'HELD' and s.state = 'MINED'
                          order by d.project_id limit ? for update of d
                          """,
                      word(),
                      AT_ONCE)
                  .map(JdbiCredits::row)
                  .list();
          rows.forEach(row -> update(tx, row, "state = ?", "SETTLED"));
          return rows.stream().map(row -> credit(tx, row)).toList();
        });
  }

  /** The key is the one that a signed payment of this output would have. */
  private static Posted credit(Handle tx, Row row) {
    var again = row.reversals() == 0 ? "" : ":" + row.reversals();
    var entry =
        JdbiTopUps.credit(
            tx,
            row.projectId(),
            Satoshis.of(row.satoshis()),
            "payment:" + row.txid() + ":" + row.output() + again,
            "Deposit " + row.txid() + (PlayAddress.is(row.address()) ? " (play money)" : ""),
            ACTOR);
    update(tx, row, "credit_entry = ?", entry.id());
    return new Posted(row.txid(), row.projectId(), row.satoshis());
  }

  private static Posted reverse(Handle tx, Row row) {
    var why = "The block with deposit " + row.txid() + " left the longest chain";
    JdbiTopUps.reverse(tx, row.creditEntry(), why, ACTOR);
    update(tx, row, "credit_entry = null, reversals = ?", row.reversals() + 1);
    return new Posted(row.txid(), row.projectId(), -row.satoshis());
  }

  private static void update(Handle tx, Row row, String columns, Object value) {
    tx.execute(
        "update deposit set " + columns + " where txid = ? and output = ?",
        value,
        row.txid(),
        row.output());
  }

  private long addCoin(Handle tx, Row row) {
    return tx.createUpdate(
            """
            insert into bridge_coin (network, txid, output, satoshis, script, prefix, suffix, sender, made_at)
            values (:network, :txid, :output, :satoshis, :script, :prefix, :suffix, :sender, utc_timestamp(6))
            """)
        .bind("network", word())
        .bind("txid", row.txid())
        .bind("output", row.output())
        .bind("satoshis", row.satoshis())
        .bind("script", Destination.parse(row.address(), network).script())
        .bind("prefix", DepositKeys.PREFIX)
        .bind("suffix", row.projectId())
        .bind("sender", row.owner())
        .executeAndReturnGeneratedKeys()
        .mapTo(Long.class)
        .one();
  }

  private static Row row(ResultSet row, StatementContext context) throws SQLException {
    return new Row(
        row.getString("txid"),
        row.getInt("output"),
        row.getString("address"),
        row.getString("project_id"),
        row.getString("owner"),
        row.getLong("satoshis"),
        row.getInt("needed"),
        row.getObject("credit_entry", Long.class),
        row.getInt("reversals"),
        row.getTimestamp("seen_at").toInstant());
  }

  private String word() {
    return JdbiDeposits.word(network);
  }
}
