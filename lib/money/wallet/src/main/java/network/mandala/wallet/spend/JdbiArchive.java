package network.mandala.wallet.spend;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.type.TypeReference;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import network.mandala.accounting.money.Network;
import network.mandala.http.Json;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.wallet.chain.Transaction;
import org.jspecify.annotations.Nullable;

/** The rows that spending needs, on their way to and from the {@link WalletArchive}. */
record JdbiArchive(LedgerDatabase database) {
  private static final int AT_ONCE = 20;

  enum Kind {
    PAYMENT("bridge_payment", "'RECEIVED', 'BROADCAST', 'SEEN', 'CONTESTED', 'MINED'"),
    SPEND("bridge_spend", "'SENT', 'SEEN', 'CONTESTED', 'MINED'");

    private final String table;
    private final String due;

    Kind(String table, String states) {
      this.table = table;
      this.due = "not archived and state in (" + states + ")";
    }
  }

  /** A stored format: fields may only be added. Bytes are hexadecimal. */
  sealed interface Row {
    String txid();
  }

  /**
   * @param beef null if its output was spent before it was archived
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record PaymentRow(
      String txid,
      int output,
      String prefix,
      String suffix,
      String sender,
      String network,
      String projectId,
      long required,
      long satoshis,
      @Nullable String beef)
      implements Row {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record SpendRow(
      String txid,
      String network,
      String purpose,
      String raw,
      long satoshis,
      long fee,
      Integer changeOutput,
      String changePrefix,
      String changeSuffix)
      implements Row {}

  List<Row> unarchived(Kind kind) {
    return database.read(
        tx ->
            tx.createQuery(
                    switch (kind) {
                          case PAYMENT ->
                              "select p.*, hex(coalesce(p.beef, c.source)) bytes from bridge_payment p left join bridge_coin c on c.id = p.coin_id";
                          case SPEND -> "select *, hex(raw) bytes from bridge_spend";
                        }
                        + " where "
                        + kind.due
                        + " limit "
                        + AT_ONCE)
                .map((row, _) -> read(kind, row))
                .list());
  }

  void markArchived(Kind kind, String txid) {
    database.inTransaction(
        tx ->
            tx.createUpdate("update " + kind.table + " set archived = true where txid = :txid")
                .bind("txid", txid)
                .execute());
  }

  Set<String> transactions(Kind kind) {
    return database.read(
        tx -> tx.createQuery("select txid from " + kind.table).mapTo(String.class).set());
  }

  /** It is credited as any other, once the network confirms it. */
  void recover(PaymentRow payment) {
    database.inTransaction(
        tx ->
            tx.createUpdate(
                    """
        insert into bridge_payment (txid, output, prefix, suffix, sender, network, project_id, required, satoshis,
          state, why, beef, received_at, due_at, archived)
        values (:txid, :output, :prefix, :suffix, :sender, :network, :projectId, :required, :satoshis,
          'BROADCAST', '', unhex(:beef), utc_timestamp(6), utc_timestamp(6), true)
        on duplicate key update id = id
        """)
                .bindMap(fields(payment))
                .execute());
  }

  /** False until all of its inputs are free outputs of the wallet. */
  boolean recover(SpendRow spend) {
    var transaction = Transaction.parse(HexFormat.of().parseHex(spend.raw()));
    var inputs = transaction.inputs();
    return database.inTransaction(
        tx -> {
          JdbiUtxos.lock(tx, network(spend.network()));
          if (tx.createQuery("select count(*) from bridge_spend where txid = :txid")
                  .bind("txid", spend.txid())
                  .mapTo(int.class)
                  .one()
              > 0) {
            return true;
          }
          var utxos =
              inputs.stream().flatMap(input -> JdbiUtxos.findFree(tx, input).stream()).toList();
          if (utxos.size() < inputs.size()) {
            return false;
          }
          long id =
              tx.createUpdate(
                      """
          insert into bridge_spend (network, purpose, txid, raw, satoshis, fee, change_output, change_prefix, change_suffix,
            state, why, made_at, due_at, archived)
          values (:network, :purpose, :txid, unhex(:raw), :satoshis, :fee, :changeOutput, :changePrefix, :changeSuffix,
            'SENT', '', utc_timestamp(6), utc_timestamp(6), true)
          """)
                  .bindMap(fields(spend))
                  .executeAndReturnGeneratedKeys()
                  .mapTo(Long.class)
                  .one();
          JdbiUtxos.spend(tx, utxos, id);
          if (spend.purpose().equals("FUNDING")) {
            JdbiFundings.recovered(tx, spend.network(), transaction.outputs().getFirst(), id);
          } else if (!spend.purpose().equals("SWEEP")) {
            JdbiWithdrawalWork.recovered(
                tx, spend.purpose(), spend.txid(), transaction.outputs().getFirst(), id);
          }
          return true;
        });
  }

  static Network network(String word) {
    return Network.valueOf(word.toUpperCase(Locale.ROOT));
  }

  private static Map<String, Object> fields(Row row) {
    return Json.PLAIN.convertValue(row, new TypeReference<>() {});
  }

  private static Row read(Kind kind, ResultSet row) throws SQLException {
    return switch (kind) {
      case PAYMENT ->
          new PaymentRow(
              row.getString("txid"),
              row.getInt("output"),
              row.getString("prefix"),
              row.getString("suffix"),
              row.getString("sender"),
              row.getString("network"),
              row.getString("project_id"),
              row.getLong("required"),
              row.getLong("satoshis"),
              row.getString("bytes"));
      case SPEND ->
          new SpendRow(
              row.getString("txid"),
              row.getString("network"),
              row.getString("purpose"),
              row.getString("bytes"),
              row.getLong("satoshis"),
              row.getLong("fee"),
              row.getObject("change_output", Integer.class),
              row.getString("change_prefix"),
              row.getString("change_suffix"));
    };
  }
}
