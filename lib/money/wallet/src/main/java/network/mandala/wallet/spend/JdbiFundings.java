package network.mandala.wallet.spend;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.Satoshis;
import network.mandala.identity.PublicKey;
import network.mandala.identity.bsv.PaymentKeys;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.grant.JdbiGrantedBalance;
import network.mandala.ledger.journal.Entry;
import network.mandala.ledger.journal.JdbiTopUps;
import network.mandala.ledger.project.UnknownProject;
import network.mandala.wallet.chain.Destination;
import network.mandala.wallet.chain.TxOutput;
import network.mandala.wallet.chain.WalletKeys;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Payments to keys of projects: the debit, the transaction and the outputs that it takes are
 * written at once, and undone at once if the network refuses it.
 */
final class JdbiFundings {
  private static final String ACTOR = "mandala-bridge";
  private static final int CHANGE = JdbiSpends.CHANGE;

  private final LedgerDatabase database;
  private final JdbiSpends spends;

  JdbiFundings(LedgerDatabase database, JdbiSpends spends) {
    this.database = database;
    this.spends = spends;
  }

  private record Funding(long id, String project, PublicKey key, long satoshis) {}

  /** Pending fundings, least recently checked first. */
  List<Long> waiting(Network network, int most) {
    return database.read(
        tx ->
            tx.createQuery(
                    """
                    select id from bridge_funding where network = :network and state = 'WAITING'
                    order by looked_at limit :most
                    """)
                .bind("network", JdbiUtxos.word(network))
                .bind("most", most)
                .mapTo(Long.class)
                .list());
  }

  /** Pays it if there is money; empty if there is not, or another replica was first. */
  Optional<Spend> pay(Network network, long id, long feePerKilobyte) {
    // A long history is read here, and not while the wallet is locked.
    database
        .read(
            tx ->
                tx.select("select project_id from bridge_funding where id = ?", id)
                    .mapTo(String.class)
                    .findOne())
        .ifPresent(project -> JdbiGrantedBalance.loadAndStore(database, project));
    return database.inTransaction(
        tx -> {
          JdbiUtxos.lock(tx, network);
          var funding = lock(tx, id);
          if (funding.isEmpty()) {
            return Optional.empty();
          }
          var plan =
              FundingPlan.of(JdbiUtxos.free(tx, network), funding.get().satoshis(), feePerKilobyte);
          if (plan.isEmpty()) {
            return waits(tx, id, "the provider's wallet has insufficient confirmed funds");
          }
          return pay(tx, network, funding.get(), plan.get());
        });
  }

  private Optional<Spend> pay(Handle tx, Network network, Funding funding, FundingPlan plan) {
    var output = new TxOutput(funding.satoshis(), Destination.of(funding.key()).script());
    var signed = spends.pay(tx, network, "FUNDING", plan, output);
    if (signed.isEmpty()) {
      return Optional.empty();
    }
    long spend = signed.get();
    var debit = debit(tx, funding, spend, JdbiTopUps::fund);
    if (debit.isEmpty()) {
      throw new TooPoor();
    }
    markPaying(tx, funding, spend, debit.get());
    return Optional.of(JdbiSpends.get(tx, spend));
  }

  /** Too little of the balance may leave the project: nothing that was written stays. */
  static final class TooPoor extends RuntimeException {
    TooPoor() {
      super(
          "the balance of the project is too low: only confirmed payments count, and granted credit does not",
          null,
          false,
          false);
    }
  }

  /** One of the ledger's two ways to post a funding. */
  private interface Debit {
    Optional<Entry> post(
        Handle tx, String projectId, Satoshis amount, String key, String reason, String actor);
  }

  private static Optional<Long> debit(Handle tx, Funding funding, long spend, Debit debit) {
    try {
      return debit
          .post(
              tx,
              funding.project(),
              Satoshis.of(funding.satoshis()),
              "funding:" + funding.id() + ":" + spend,
              "Funding of the project's key",
              ACTOR)
          .map(entry -> entry.id());
    } catch (UnknownProject e) {
      return Optional.empty();
    }
  }

  /** Updates the funding and the change output when a transaction is final. */
  static void settled(Handle tx, WalletKeys keys, Spend spend) {
    switch (spend.state()) {
      case MINED -> paid(tx, keys, spend);
      case REFUSED -> undone(tx, spend);
      case SIGNED, SENT, SEEN, CONTESTED, REJECTED -> {}
    }
  }

  private static void paid(Handle tx, WalletKeys keys, Spend spend) {
    tx.createUpdate(
            "update bridge_funding set state = 'PAID', paid_at = utc_timestamp(6) where spend_id ="
                + " :spend")
        .bind("spend", spend.id())
        .execute();
    var salts =
        tx.createQuery(
                "select change_prefix, change_suffix from bridge_spend where id = :id and"
                    + " change_output is not null")
            .bind("id", spend.id())
            .map((row, context) -> List.of(row.getString(1), row.getString(2)))
            .findOne();
    salts.ifPresent(
        found ->
            JdbiUtxos.add(
                tx,
                JdbiUtxos.word(spend.network()),
                spend.transaction().id().hex(),
                CHANGE,
                spend.transaction().outputs().get(CHANGE),
                found.getFirst(),
                found.getLast(),
                changeOwner(keys, spend, found.getFirst(), found.getLast()),
                null));
  }

  /** The key may have been rotated since the transaction was signed. */
  private static PublicKey changeOwner(WalletKeys keys, Spend spend, String prefix, String suffix) {
    return keys.findOwner(
            spend.transaction().outputs().get(CHANGE),
            key -> PaymentKeys.received(key.withSelf(), prefix, suffix))
        .orElse(keys.current())
        .publicKey();
  }

  private static void undone(Handle tx, Spend spend) {
    tx.createQuery(
            "select debit_entry from bridge_funding where spend_id = :spend and debit_entry is not"
                + " null for update")
        .bind("spend", spend.id())
        .mapTo(Long.class)
        .findOne()
        .ifPresent(
            entry ->
                JdbiTopUps.reverse(tx, entry, "The funding was refused: " + spend.why(), ACTOR));
    tx.createUpdate(
            """
            update bridge_funding
            set state = 'WAITING', why = :why, spend_id = null, debit_entry = null
            where spend_id = :spend
            """)
        .bind("why", spend.why())
        .bind("spend", spend.id())
        .execute();
  }

  /** Records why it is pending. */
  void waits(long id, String why) {
    database.inTransaction(tx -> waits(tx, id, why));
  }

  private static Optional<Spend> waits(Handle tx, long id, String why) {
    tx.createUpdate(
            """
            update bridge_funding set why = :why, looked_at = utc_timestamp(6)
            where id = :id and state = 'WAITING'
            """)
        .bind("why", why)
        .bind("id", id)
        .execute();
    return Optional.empty();
  }

  private static Optional<Funding> lock(Handle tx, long id) {
    return tx.createQuery(
            """
            select id, project_id, public_key, satoshis from bridge_funding
            where id = :id and state = 'WAITING' for update
            """)
        .bind("id", id)
        .map((row, _) -> read(row))
        .findOne();
  }

  /** Assigns a spend from the archive to the funding that it paid, which is then not paid again. */
  static void recovered(Handle tx, String network, TxOutput paid, long spend) {
    tx
        .createQuery(
            "select * from bridge_funding where network = :network and state = 'WAITING' for update")
        .bind("network", network)
        .map((row, _) -> read(row))
        .list()
        .stream()
        .filter(funding -> Arrays.equals(Destination.of(funding.key()).script(), paid.script()))
        .findFirst()
        .ifPresent(
            funding -> {
              var entry = debit(tx, funding, spend, JdbiTopUps::recordFunding);
              markPaying(tx, funding, spend, entry.orElse(null));
            });
  }

  private static void markPaying(
      Handle tx, Funding funding, long spend, @Nullable Long debitEntry) {
    tx.createUpdate(
            """
            update bridge_funding
            set state = 'PAYING', why = '', spend_id = :spend, debit_entry = :entry
            where id = :id
            """)
        .bind("spend", spend)
        .bind("entry", debitEntry)
        .bind("id", funding.id())
        .execute();
  }

  private static Funding read(ResultSet row) throws SQLException {
    return new Funding(
        row.getLong("id"),
        row.getString("project_id"),
        PublicKey.parse(row.getString("public_key")),
        row.getLong("satoshis"));
  }
}
