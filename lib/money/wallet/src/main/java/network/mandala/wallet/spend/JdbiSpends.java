package network.mandala.wallet.spend;

import java.security.SecureRandom;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import network.mandala.accounting.money.Network;
import network.mandala.identity.bsv.PaymentKeys;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.database.RowClaims;
import network.mandala.wallet.chain.Destination;
import network.mandala.wallet.chain.InvalidChainData;
import network.mandala.wallet.chain.SignedSpend;
import network.mandala.wallet.chain.Transaction;
import network.mandala.wallet.chain.TxOutput;
import network.mandala.wallet.chain.Utxo;
import network.mandala.wallet.chain.WalletKeys;
import network.mandala.wallet.spend.WalletSettings.SweepRules;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.StatementContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a wallet transaction and reserves its inputs atomically, before it is broadcast. All times
 * are the database's.
 */
final class JdbiSpends {
  /** After this long, the claiming replica is presumed dead. */
  static final Duration LEASE = Duration.ofMinutes(1);

  /** The index of the output that the wallet pays itself. */
  static final int CHANGE = 1;

  private static final int SALT_BYTES = 16;
  private static final RowClaims CLAIMS = RowClaims.leasing("bridge_spend", LEASE);

  private static final Logger log = LoggerFactory.getLogger(JdbiSpends.class);
  private static final Duration KEYLESS = Duration.ofDays(1);

  private final LedgerDatabase database;
  private final WalletKeys keys;
  private final SecureRandom random = new SecureRandom();

  JdbiSpends(LedgerDatabase database, WalletKeys keys) {
    this.database = database;
    this.keys = keys;
  }

  /** Records what is to be swept; empty if nothing is. */
  Optional<Spend> sweep(Network network, Destination to, SweepRules rules) {
    return database.inTransaction(
        tx -> {
          JdbiUtxos.lock(tx, network);
          var plan = SweepPlan.of(JdbiUtxos.free(tx, network), JdbiUtxos.total(tx, network), rules);
          return plan.flatMap(found -> sweep(tx, network, to, found));
        });
  }

  private Optional<Spend> sweep(Handle tx, Network network, Destination to, SweepPlan plan) {
    var utxos = unlocked(tx, plan.utxos(), keys);
    if (utxos.size() < plan.utxos().size()) {
      return Optional.empty();
    }
    var transaction = SignedSpend.of(utxos, List.of(new TxOutput(plan.satoshis(), to.script())));
    long id = add(tx, network, "SWEEP", transaction, plan.satoshis(), plan.fee());
    JdbiUtxos.spend(tx, plan.utxos(), id);
    return Optional.of(get(tx, id));
  }

  /** Signs and stores a payment with its change; empty if the key of an input is missing. */
  Optional<Long> pay(Handle tx, Network network, String purpose, FundingPlan plan, TxOutput paid) {
    var utxos = unlocked(tx, plan.utxos(), keys);
    if (utxos.size() < plan.utxos().size()) {
      return Optional.empty();
    }
    var prefix = salt();
    var suffix = salt();
    var outputs = new ArrayList<>(List.of(paid));
    if (plan.change() > 0) {
      var own = PaymentKeys.received(keys.current().withSelf(), prefix, suffix).publicKey();
      outputs.add(new TxOutput(plan.change(), PaymentKeys.lockingScript(own)));
    }
    long id =
        add(tx, network, purpose, SignedSpend.of(utxos, outputs), paid.satoshis(), plan.fee());
    if (plan.change() > 0) {
      tx.createUpdate(
              """
              update bridge_spend
              set change_output = :output, change_prefix = :prefix, change_suffix = :suffix
              where id = :id
              """)
          .bind("output", CHANGE)
          .bind("prefix", prefix)
          .bind("suffix", suffix)
          .bind("id", id)
          .execute();
    }
    JdbiUtxos.spend(tx, plan.utxos(), id);
    return Optional.of(id);
  }

  private String salt() {
    var bytes = new byte[SALT_BYTES];
    random.nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  /** Skips outputs whose key is missing, and backs them off. */
  static List<Utxo> unlocked(Handle tx, List<StoredUtxo> stored, WalletKeys keys) {
    var utxos = new ArrayList<Utxo>();
    for (var utxo : stored) {
      try {
        utxos.add(utxo.unlocked(keys));
      } catch (InvalidChainData e) {
        log.warn(
            "Output {}:{} of {} sat cannot be spent: it was paid to an installation key "
                + "that is missing from the history in the key's Secret",
            utxo.transaction(),
            utxo.index(),
            utxo.satoshis());
        JdbiUtxos.release(tx, utxo, KEYLESS);
      }
    }
    return utxos;
  }

  static long add(
      Handle tx,
      Network network,
      String purpose,
      Transaction transaction,
      long satoshis,
      long fee) {
    return tx.createUpdate(
            """
            insert into bridge_spend (network, purpose, txid, raw, satoshis, fee, state, why,
              made_at, due_at)
            values (:network, :purpose, :txid, :raw, :satoshis, :fee, 'SIGNED', '',
              utc_timestamp(6), utc_timestamp(6))
            """)
        .bind("network", JdbiUtxos.word(network))
        .bind("purpose", purpose)
        .bind("txid", transaction.id().hex())
        .bind("raw", transaction.bytes())
        .bind("satoshis", satoshis)
        .bind("fee", fee)
        .executeAndReturnGeneratedKeys()
        .mapTo(Long.class)
        .one();
  }

  /** Claims due payments. */
  List<Spend> claim(int most) {
    return database.inTransaction(
        tx -> CLAIMS.takeDue(tx, most).stream().map(id -> get(tx, id)).toList());
  }

  List<StoredUtxo> utxos(Spend spend) {
    return database.read(tx -> JdbiUtxos.of(tx, spend.id()));
  }

  /** Writes what follows from a report, with the outputs. */
  Spend apply(Spend asked, Function<Spend, SpendStep> step) {
    return database.inTransaction(
        tx -> {
          lock(tx, asked.id());
          var spend = get(tx, asked.id());
          if (isFinal(spend.state())) {
            return spend;
          }
          var next = step.apply(spend);
          switch (next.state()) {
            case MINED -> JdbiUtxos.spent(tx, spend.id());
            case REFUSED ->
                JdbiUtxos.of(tx, spend.id())
                    .forEach(
                        utxo -> JdbiUtxos.release(tx, utxo, SpendStep.rest(utxo.refusals() + 1)));
            case SIGNED, SENT, SEEN, CONTESTED, REJECTED -> {}
          }
          tx.createUpdate(
                  """
                  update bridge_spend
                  set state = :state, why = :why, leased_until = null, attempts = :attempts,
                    due_at = utc_timestamp(6) + interval :again second,
                    settled_at = if(:again is null, utc_timestamp(6), null)
                  where id = :id
                  """)
              .bind("state", next.state())
              .bind("why", cut(next.why()))
              .bind("attempts", next.attempts())
              .bind("again", next.nextCheck().map(Duration::toSeconds).orElse(null))
              .bind("id", spend.id())
              .execute();
          var after = get(tx, spend.id());
          JdbiFundings.settled(tx, keys, after);
          return after;
        });
  }

  private static boolean isFinal(SpendState state) {
    return state == SpendState.MINED || state == SpendState.REFUSED;
  }

  private static void lock(Handle tx, long id) {
    tx.createQuery("select id from bridge_spend where id = :id for update")
        .bind("id", id)
        .mapTo(Long.class)
        .one();
  }

  static Spend get(Handle tx, long id) {
    return tx.createQuery("select * from bridge_spend where id = :id")
        .bind("id", id)
        .map(JdbiSpends::spend)
        .one();
  }

  private static Spend spend(ResultSet row, StatementContext context) throws SQLException {
    return new Spend(
        row.getLong("id"),
        Network.valueOf(row.getString("network").toUpperCase(Locale.ROOT)),
        Transaction.parse(row.getBytes("raw")),
        SpendState.valueOf(row.getString("state")),
        row.getString("why"),
        row.getInt("attempts"));
  }

  private static String cut(String why) {
    return why.length() > 400 ? why.substring(0, 400) : why;
  }
}
