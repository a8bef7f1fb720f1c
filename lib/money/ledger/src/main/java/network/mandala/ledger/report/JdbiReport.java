package network.mandala.ledger.report;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.ledger.archive.JdbiArchives;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.project.DoctorProjects;
import network.mandala.ledger.receipt.JdbiArchivedReceipts;
import org.jdbi.v3.core.Handle;

/** {@link Report} in MySQL: live charges, plus archived ones. */
public final class JdbiReport implements Report {
  private static final Comparator<ReportRow> ORDER =
      Comparator.comparing(ReportRow::projectId).thenComparing(ReportRow::item);

  private final LedgerDatabase database;

  public JdbiReport(LedgerDatabase database) {
    this.database = database;
  }

  @Override
  public List<ReportRow> rows(Instant from, Instant to) {
    return database.readAtOneMoment(tx -> rows(tx, DoctorProjects.OTHERS, Map.of(), from, to));
  }

  /**
   * As {@link Report#rows}, on a snapshot of the caller.
   *
   * @param projects a condition on {@code project_id}
   * @param arguments of that condition
   */
  public static List<ReportRow> rows(
      Handle tx, String projects, Map<String, String> arguments, Instant from, Instant to) {
    var parts = new ArrayList<>(sums(tx, "charge", "window_start", projects, arguments, from, to));
    var firstDay = from.minusNanos(1).truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1));
    var lastDay = to.truncatedTo(ChronoUnit.DAYS);
    if (firstDay.isAfter(lastDay)) {
      parts.addAll(partOfADay(tx, projects, arguments, from, to));
    } else {
      parts.addAll(partOfADay(tx, projects, arguments, from, firstDay));
      parts.addAll(
          JdbiArchives.ifMigrated(
              () -> sums(tx, "archived_usage", "day", projects, arguments, firstDay, lastDay)));
      parts.addAll(partOfADay(tx, projects, arguments, lastDay, to));
    }
    return merged(parts);
  }

  private static List<ReportRow> sums(
      Handle tx,
      String table,
      String time,
      String projects,
      Map<String, String> arguments,
      Instant from,
      Instant to) {
    return tx.createQuery(
            """
            select project_id, item, sum(quantity) as quantity, sum(msat) as msat from %1$s
            where %3$s and %2$s >= :from and %2$s < :to group by project_id, item
            """
                .formatted(table, time, projects))
        .bindMap(arguments)
        .bind("from", from)
        .bind("to", to)
        .map(
            (row, context) ->
                new ReportRow(
                    row.getString("project_id"),
                    MeterItem.parse(row.getString("item")),
                    row.getBigDecimal("quantity").toBigIntegerExact(),
                    row.getBigDecimal("msat").toBigIntegerExact()))
        .list();
  }

  /** Totals are daily, so this needs the archives themselves. */
  private static List<ReportRow> partOfADay(
      Handle tx, String projects, Map<String, String> arguments, Instant from, Instant to) {
    var rows = new ArrayList<ReportRow>();
    if (!from.isBefore(to)) {
      return rows;
    }
    for (var archive :
        JdbiArchives.find(
            tx,
            projects + " and windows_until > :from and :to >= windows_from",
            query ->
                query
                    .bindMap(arguments)
                    .bind("from", from.getEpochSecond())
                    .bind("to", to.getEpochSecond()))) {
      rows.addAll(
          merged(
              JdbiArchivedReceipts.charges(tx, archive).stream()
                  .filter(charge -> !charge.window().start().isBefore(from))
                  .filter(charge -> charge.window().start().isBefore(to))
                  .map(
                      charge ->
                          new ReportRow(
                              archive.projectId(),
                              MeterItem.parse(charge.item()),
                              BigInteger.valueOf(charge.quantity()),
                              BigInteger.valueOf(charge.millisatoshis())))
                  .toList()));
    }
    return rows;
  }

  private static List<ReportRow> merged(List<ReportRow> parts) {
    var rows = new TreeMap<ReportRow, ReportRow>(ORDER);
    for (var part : parts) {
      rows.merge(
          part,
          part,
          (one, other) ->
              new ReportRow(
                  one.projectId(),
                  one.item(),
                  one.quantity().add(other.quantity()),
                  one.millisatoshis().add(other.millisatoshis())));
    }
    return List.copyOf(rows.values());
  }
}
