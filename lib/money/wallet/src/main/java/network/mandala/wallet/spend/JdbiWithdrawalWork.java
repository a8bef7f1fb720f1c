package network.mandala.wallet.spend;

import static java.util.Objects.requireNonNull;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import network.mandala.accounting.money.Address;
import network.mandala.accounting.money.Network;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.journal.JdbiTopUps;
import network.mandala.wallet.chain.TxOutput;
import network.mandala.wallet.payment.Verifier;
import network.mandala.wallet.payment.Verifiers;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pays the withdrawals and refunds that the provider has recorded. Each gets one transaction, which
 * is stored with it at once, or fails and gives a refund's balance back.
 */
record JdbiWithdrawalWork(
    LedgerDatabase database, JdbiSpends spends, Verifiers verifiers, long feePerKilobyte) {
  static final String REFUND = "REFUND";
  static final String WITHDRAWAL = "WITHDRAWAL";

  private static final Logger log = LoggerFactory.getLogger(JdbiWithdrawalWork.class);
  private static final int AT_ONCE = 100;

  /**
   * @param satoshis null: all
   * @param debit null unless it is a refund
   * @param expired nobody expects it to be paid any more
   */
  private record Row(
      long id,
      String state,
      Address address,
      @Nullable Long satoshis,
      @Nullable Long debit,
      @Nullable Long spend,
      boolean expired) {}

  /** Those that wait, or whose transaction is final. Refunds come first. */
  List<Long> due() {
    return database.read(
        tx ->
            tx.createQuery(
                    """
                    select w.id from bridge_withdrawal w left join bridge_spend s on s.id = w.spend_id
                    where w.state = 'WAITING' or (w.state = 'PAYING' and s.state in ('MINED', 'REFUSED'))
                    order by w.project_id is null, w.id limit :most
                    """)
                .bind("most", AT_ONCE)
                .mapTo(Long.class)
                .list());
  }

  void advance(long id) {
    var network = database.read(tx -> get(tx, id)).address().network();
    database.inTransaction(
        tx -> {
          // Whoever changes a withdrawal holds the lock of its wallet.
          JdbiUtxos.lock(tx, network);
          var row = get(tx, id);
          if (row.state().equals("WAITING")) {
            pay(tx, network, row);
          } else if (row.state().equals("PAYING")) {
            settle(tx, row, JdbiSpends.get(tx, requireNonNull(row.spend())));
          }
          return null;
        });
  }

  private void pay(Handle tx, Network network, Row row) {
    var word = JdbiUtxos.word(network);
    if (row.expired()) {
      fail(tx, row, "it could not be paid within three hours");
      return;
    }
    if (!(verifiers.of(network) instanceof Verifier.Chain)) {
      fail(
          tx,
          row,
          "the bridge cannot broadcast on %1$snet: set bridge.payments.%1$s".formatted(word));
      return;
    }
    var plan = WithdrawalPlan.of(JdbiUtxos.free(tx, network), row.satoshis(), feePerKilobyte);
    if (plan.isPresent()) {
      var output = new TxOutput(plan.get().satoshis(), row.address().lockingScript());
      spends
          .pay(tx, network, row.debit() == null ? WITHDRAWAL : REFUND, plan.get().inputs(), output)
          .ifPresent(spend -> markPaying(tx, row, spend, output));
    } else if (awaitsChange(tx, word)) {
      mark(tx, row, "WAITING", "the wallet's change of an earlier payment is not confirmed yet");
    } else {
      fail(
          tx,
          row,
          "the wallet of %snet has %d sat to spend, too little for this and the miner's fee"
              .formatted(word, JdbiUtxos.total(tx, network)));
    }
  }

  private static boolean awaitsChange(Handle tx, String network) {
    return tx.createQuery(
            """
            select exists (select 1 from bridge_spend where network = :network
              and state in ('SIGNED', 'SENT', 'SEEN') and change_output is not null)
            """)
        .bind("network", network)
        .mapTo(boolean.class)
        .one();
  }

  private static void settle(Handle tx, Row row, Spend spend) {
    if (spend.state() == SpendState.MINED) {
      mark(tx, row, "PAID", "");
    } else if (spend.state() == SpendState.REFUSED) {
      fail(tx, row, "the network refused it: " + spend.why());
    }
  }

  /** Gives a spend from the archive to the request that it paid, which is then not paid again. */
  static void recovered(Handle tx, String purpose, String txid, TxOutput paid, long spend) {
    boolean refund = purpose.equals(REFUND);
    Optional<Row> request =
        tx
            .createQuery("select id from bridge_withdrawal where state = 'WAITING' order by id")
            .mapTo(Long.class)
            .list()
            .stream()
            .map(id -> get(tx, id))
            .filter(row -> (row.debit() != null) == refund)
            .filter(row -> Arrays.equals(row.address().lockingScript(), paid.script()))
            .filter(row -> row.satoshis() == null || row.satoshis() == paid.satoshis())
            .findFirst();
    if (request.isPresent()) {
      markPaying(tx, request.get(), spend, paid);
    } else if (refund) {
      log.warn(
          "Refund {} of {} sat is younger than the restored ledger: deduct it from its project with 'mandala ledger adjust --paid'",
          txid,
          paid.satoshis());
    }
  }

  private static void markPaying(Handle tx, Row row, long spend, TxOutput paid) {
    tx.createUpdate(
            """
            update bridge_withdrawal set state = 'PAYING', why = '', spend_id = :spend, satoshis = :satoshis
            where id = :id
            """)
        .bind("spend", spend)
        .bind("satoshis", paid.satoshis())
        .bind("id", row.id())
        .execute();
  }

  private static void fail(Handle tx, Row row, String why) {
    if (row.debit() != null) {
      JdbiTopUps.reverse(tx, row.debit(), "The refund was not paid", "mandala-bridge");
    }
    mark(tx, row, "FAILED", why);
    log.warn("Withdrawal {} to {} is not paid: {}", row.id(), row.address(), why);
  }

  private static void mark(Handle tx, Row row, String state, String why) {
    tx.createUpdate("update bridge_withdrawal set state = :state, why = :why where id = :id")
        .bind("state", state)
        .bind("why", why)
        .bind("id", row.id())
        .execute();
  }

  private static Row get(Handle tx, long id) {
    return tx.createQuery(
            """
            select *, requested_at < utc_timestamp(6) - interval 3 hour as expired
            from bridge_withdrawal where id = :id
            """)
        .bind("id", id)
        .map(
            (row, _) ->
                new Row(
                    id,
                    row.getString("state"),
                    Address.parse(row.getString("address")),
                    row.getObject("satoshis", Long.class),
                    row.getObject("debit_entry", Long.class),
                    row.getObject("spend_id", Long.class),
                    row.getBoolean("expired")))
        .one();
  }
}
