package network.mandala.wallet.spend;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import network.mandala.bucket.Bucket;
import network.mandala.http.Json;
import network.mandala.ledger.call.KeyAccount;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.deposit.JdbiDeposits;
import network.mandala.ledger.project.Contacts;
import network.mandala.ledger.project.JdbiProjects;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.ledger.project.Projects;
import network.mandala.wallet.chain.Transaction;
import network.mandala.wallet.chain.WalletKeys;
import network.mandala.wallet.spend.JdbiArchive.Kind;
import network.mandala.wallet.spend.JdbiArchive.PaymentRow;
import network.mandala.wallet.spend.JdbiArchive.SpendRow;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies each payment and spend to a bucket, and brings back those that a restored ledger lacks.
 * The key of an output derives from random values that only these rows hold.
 */
final class WalletArchive {
  private static final Logger log = LoggerFactory.getLogger(WalletArchive.class);

  private final Bucket bucket;
  private final JdbiArchive rows;
  private final Projects projects;
  private final UnaryOperator<String> namespaceOf;
  private final String folder;
  private final Map<String, SpendRow> missingSpends = new ConcurrentHashMap<>();
  private boolean compared;

  WalletArchive(
      Bucket bucket, WalletKeys keys, LedgerDatabase database, UnaryOperator<String> namespaceOf) {
    this.bucket = bucket;
    this.namespaceOf = namespaceOf;
    rows = new JdbiArchive(database);
    projects = new JdbiProjects(database);
    // An installation sees these only once it has the key that they were paid to.
    folder = "wallet/" + keys.oldest().publicKey().hex();
  }

  /** For one thread. The bucket is compared once, because a restore restarts the process. */
  void synchronize() throws IOException {
    for (var kind : Kind.values()) {
      for (var row : rows.unarchived(kind)) {
        store(folder(kind) + "/" + row.txid(), Json.bytes(row));
        rows.markArchived(kind, row.txid());
      }
    }
    if (!compared) {
      // Spends first, so that no recovered output is spent a second time.
      for (var object : missing(Kind.SPEND)) {
        missingSpends.put(object, Json.PLAIN.readValue(bucket.read(object), SpendRow.class));
      }
      // A deposit that was swept is no longer listed at its address.
      for (var spend : missingSpends.values()) {
        for (var input : Transaction.parse(HexFormat.of().parseHex(spend.raw())).inputs()) {
          new JdbiDeposits(rows.database())
              .recover(JdbiArchive.network(spend.network()), input.source().hex());
        }
      }
      for (var object : missing(Kind.PAYMENT)) {
        recover(Json.PLAIN.readValue(bucket.read(object), PaymentRow.class));
      }
      compared = true;
    }
  }

  /** Call before outputs are chosen for a new spend. Thread-safe. */
  void recoverSpends() {
    missingSpends.values().removeIf(rows::recover);
  }

  /** A row is stored twice after a crash or a restore, and some buckets refuse to overwrite. */
  private void store(String object, byte[] row) throws IOException {
    try {
      bucket.put(object, out -> out.write(row));
    } catch (IOException refused) {
      try {
        bucket.verify(object);
      } catch (IOException _) {
        throw refused;
      }
    }
  }

  private void recover(PaymentRow payment) {
    var id = payment.projectId();
    if (payment.beef() == null) {
      log.warn(
          "Payment {} of {} sat is spent, and not in this ledger: credit project {} by hand",
          payment.txid(),
          payment.satoshis(),
          id);
      return;
    }
    // A key's account is opened by its credit.
    if (!KeyAccount.isId(id) && projects.byId(id).isEmpty()) {
      projects.register(
          new LedgerProject(
              id,
              id,
              namespaceOf.apply(id),
              id,
              JdbiArchive.network(payment.network()),
              List.of(),
              Contacts.NONE));
      log.warn(
          "Project {} is younger than the restored ledger, and was paid for: create a Project of that name on network {}, with {} as its owner",
          id,
          payment.network(),
          payment.sender());
    }
    rows.recover(payment);
    log.info("Recovered payment {} of {} sat from the bucket", payment.txid(), payment.satoshis());
  }

  private List<String> missing(Kind kind) throws IOException {
    var archived = bucket.list(folder(kind)).keySet();
    var known = rows.transactions(kind);
    return archived.stream()
        .filter(txid -> !known.contains(txid))
        .map(txid -> folder(kind) + "/" + txid)
        .toList();
  }

  private String folder(Kind kind) {
    return folder + "/" + kind.name().toLowerCase(Locale.ROOT);
  }
}
