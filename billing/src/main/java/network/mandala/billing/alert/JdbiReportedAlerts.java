package network.mandala.billing.alert;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import network.mandala.ledger.database.LedgerDatabase;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open alerts that each recipient was told of. The ledger shares them with other replicas and
 * later processes; while it is down, changes wait in memory. For one thread.
 */
final class JdbiReportedAlerts {
  private static final Logger log = LoggerFactory.getLogger(JdbiReportedAlerts.class);

  private final LedgerDatabase database;

  /** True: to be added. */
  private final Map<Row, Boolean> unsaved = new HashMap<>();

  private Set<Row> rows = new HashSet<>();

  private record Row(String recipient, AlertKey alert) {}

  JdbiReportedAlerts(LedgerDatabase database) {
    this.database = database;
  }

  Set<AlertKey> of(String recipient) {
    var alerts = new HashSet<AlertKey>();
    rows.stream()
        .filter(row -> row.recipient.equals(recipient))
        .forEach(row -> alerts.add(row.alert));
    return alerts;
  }

  void add(String recipient, AlertKey alert) {
    rows.add(new Row(recipient, alert));
    unsaved.put(new Row(recipient, alert), true);
  }

  void remove(String recipient, AlertKey alert) {
    rows.remove(new Row(recipient, alert));
    unsaved.put(new Row(recipient, alert), false);
  }

  /** Saves the changes and reads those of others. Never throws. */
  void synchronize() {
    try {
      rows =
          database.inTransaction(
              tx -> {
                unsaved.forEach(
                    (row, added) ->
                        tx.execute(
                            added
                                ? "insert ignore into provider_alert (recipient, rule, labels) values (?, ?, ?)"
                                : "delete from provider_alert where recipient = ? and rule = ? and labels = ?",
                            row.recipient,
                            row.alert.rule(),
                            row.alert.labels()));
                return new HashSet<>(
                    tx.createQuery("select recipient, rule, labels from provider_alert")
                        .map(
                            (row, _) ->
                                new Row(
                                    row.getString(1),
                                    new AlertKey(row.getString(2), row.getString(3))))
                        .list());
              });
      unsaved.clear();
    } catch (RuntimeException e) {
      // Also before the first migration, when there is no table.
      log.debug("Reported alerts stay in memory", e);
    }
  }
}
