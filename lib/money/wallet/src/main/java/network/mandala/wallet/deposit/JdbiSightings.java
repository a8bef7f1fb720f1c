package network.mandala.wallet.deposit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mandala.accounting.money.Network;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.deposit.JdbiDeposits;
import network.mandala.wallet.chain.AddressIndex;
import network.mandala.wallet.chain.Destination;
import network.mandala.wallet.chain.Transaction;
import network.mandala.wallet.chain.TxId;
import org.jdbi.v3.core.Handle;

/** Transactions that are said to pay an address, until their own bytes have shown it. */
record JdbiSightings(LedgerDatabase database, Network network) {
  /** About ten minutes. The next listing brings it back. */
  private static final int MAX_ATTEMPTS = 7;

  private static final int ADDRESSES_AT_ONCE = 1000;

  /** An output to one of our addresses. */
  private record Paid(int index, String address, String projectId, long satoshis) {}

  /** Queues the transactions of outputs that are not deposits yet. */
  void add(List<AddressIndex.Output> listed, Instant now) {
    var outputs = listed.stream().filter(output -> output.satoshis() > 0).toList();
    if (outputs.isEmpty()) {
      return;
    }
    database.inTransaction(
        tx -> {
          var known = known(tx, outputs);
          var claimed = new HashMap<TxId, Long>();
          outputs.stream()
              .filter(output -> !known.contains(output.transaction() + ":" + output.index()))
              .forEach(output -> claimed.merge(output.transaction(), output.satoshis(), Math::max));
          var batch =
              tx.prepareBatch(
                  "insert ignore into deposit_sighting (network, txid, satoshis, due_at) values (?, ?, ?, ?)");
          claimed.forEach((id, satoshis) -> batch.add(word(), id.hex(), satoshis, now));
          return batch.execute();
        });
  }

  private static Set<String> known(Handle tx, List<AddressIndex.Output> outputs) {
    return tx.createQuery("select concat(txid, ':', output) from deposit where txid in (<ids>)")
        .bindList("ids", outputs.stream().map(o -> o.transaction().hex()).distinct().toList())
        .mapTo(String.class)
        .set();
  }

  /** The largest that is due, so that dust delays no payment. It is postponed in case it fails. */
  Optional<TxId> take(Instant now, Schedule schedule) {
    return database.inTransaction(
        tx -> {
          var next =
              tx.select(
                      """
                      select txid, attempts from deposit_sighting where network = ? and due_at <= ?
                      order by satoshis desc limit 1
                      """,
                      word(),
                      now)
                  .map((row, _) -> Map.entry(new TxId(row.getString(1)), row.getInt(2)))
                  .findOne();
          next.ifPresent(
              one ->
                  tx.execute(
                      "update deposit_sighting set attempts = attempts + 1, due_at = ? where network = ? and txid = ?",
                      now.plus(schedule.after(one.getValue())),
                      word(),
                      one.getKey().hex()));
          // A notice that keeps failing must not use up its project's allowance for good.
          next.filter(one -> one.getValue() > MAX_ATTEMPTS)
              .ifPresent(
                  one ->
                      tx.execute(
                          "delete from deposit_sighting where network = ? and txid = ? and noticed_by is not null",
                          word(),
                          one.getKey().hex()));
          return next.map(Map.Entry::getKey);
        });
  }

  /** The index does not have it. */
  void markMissing(TxId id) {
    database.inTransaction(
        tx -> {
          var where = " where network = ? and txid = ?";
          tx.execute("update deposit_sighting set missing = true" + where, word(), id.hex());
          return tx.execute(
              "delete from deposit_sighting" + where + " and attempts > ?",
              word(),
              id.hex(),
              MAX_ATTEMPTS);
        });
  }

  /** Turns each output to a watched address into a deposit, whichever project it pays. */
  void resolve(Transaction transaction, long largeSatoshis, Instant now) {
    var id = transaction.id().hex();
    database.inTransaction(
        tx -> {
          var paid = paid(tx, transaction);
          int needed =
              transaction.isCoinbase()
                  ? DepositStep.neededForCoinbase()
                  : DepositStep.needed(total(paid, largeSatoshis), largeSatoshis);
          var batch =
              tx.prepareBatch(
                  """
                  insert into deposit (network, txid, output, address, project_id, satoshis, state, needed, seen_at, due_at)
                  values (?, ?, ?, ?, ?, ?, 'OPEN', ?, ?, ?) on duplicate key update txid = txid
                  """);
          for (var one : paid) {
            batch.add(
                word(),
                id,
                one.index(),
                one.address(),
                one.projectId(),
                one.satoshis(),
                needed,
                now,
                now);
          }
          batch.execute();
          return tx.execute(
              "delete from deposit_sighting where network = ? and txid = ?", word(), id);
        });
  }

  /** Capped, because an unmined transaction may claim any amounts. */
  private static long total(List<Paid> paid, long most) {
    return paid.stream().mapToLong(Paid::satoshis).reduce(0, (a, b) -> Math.min(a + b, most));
  }

  private List<Paid> paid(Handle tx, Transaction transaction) {
    var outputs = transaction.outputs();
    var addresses =
        outputs.stream()
            .map(output -> Destination.addressOf(output.script(), network).orElse(""))
            .toList();
    var paid = new ArrayList<Paid>();
    for (int from = 0; from < addresses.size(); from += ADDRESSES_AT_ONCE) {
      int to = Math.min(from + ADDRESSES_AT_ONCE, addresses.size());
      var projects = projects(tx, addresses.subList(from, to));
      for (int i = from; i < to; i++) {
        var project = projects.get(addresses.get(i));
        if (project != null && outputs.get(i).satoshis() > 0) {
          paid.add(new Paid(i, addresses.get(i), project, outputs.get(i).satoshis()));
        }
      }
    }
    return paid;
  }

  private static Map<String, String> projects(Handle tx, List<String> addresses) {
    return tx.createQuery(
            "select address, project_id from deposit_address where watched and address in (<all>)")
        .bindList("all", addresses)
        .map((row, _) -> Map.entry(row.getString(1), row.getString(2)))
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private String word() {
    return JdbiDeposits.word(network);
  }
}
