package network.mandala.ledger.archive;

import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Sums up the rows that an archive replaces, so that reports need not decompress it. Pure. */
public final class DailyTotals {
  private final String nameColumn;
  private final List<String> sumColumns;
  private final Map<LocalDate, Map<String, BigInteger[]>> sums = new TreeMap<>();

  private DailyTotals(String nameColumn, String... sumColumns) {
    this.nameColumn = nameColumn;
    this.sumColumns = List.of(sumColumns);
  }

  /** The rows of each table of totals, in their order. */
  public static Map<String, List<Row>> of(
      ArchiveIndex archive, ArchiveContent content, List<ArchivedCharge> charges) {
    var entries = new DailyTotals("kind", "entries", "added", "removed", "charged", "tenant_funds");
    for (var entry : content.movedEntries()) {
      long change = entry.number("tenant_funds") + entry.number("holds");
      long removed = Math.max(-change, 0);
      entries.add(
          entry.time("at"),
          entry.text("kind"),
          1,
          Math.max(change, 0),
          removed,
          entry.number("provider_revenue") > 0 ? removed : 0,
          entry.number("tenant_funds"));
    }
    var usage = new DailyTotals("item", "quantity", "msat");
    for (var charge : charges) {
      usage.add(charge.window().start(), charge.item(), charge.quantity(), charge.millisatoshis());
    }
    var calls = new DailyTotals("model", "calls", "input_tokens", "output_tokens", "msat");
    for (var call : content.calls()) {
      calls.add(
          call.time("at"),
          call.text("model"),
          1,
          call.number("input_tokens"),
          call.number("output_tokens"),
          call.number("msat"));
    }
    return Map.of(
        "archived_entries", entries.rows(archive),
        "archived_usage", usage.rows(archive),
        "archived_calls", calls.rows(archive));
  }

  private void add(Instant at, String name, long... amounts) {
    var total =
        sums.computeIfAbsent(LocalDate.ofInstant(at, ZoneOffset.UTC), _ -> new TreeMap<>())
            .computeIfAbsent(name, _ -> new BigInteger[amounts.length]);
    for (int i = 0; i < amounts.length; i++) {
      total[i] =
          Objects.requireNonNullElse(total[i], BigInteger.ZERO).add(BigInteger.valueOf(amounts[i]));
    }
  }

  private List<Row> rows(ArchiveIndex archive) {
    var rows = new ArrayList<Row>();
    sums.forEach(
        (day, byName) ->
            byName.forEach(
                (name, total) -> {
                  var values = new TreeMap<String, String>();
                  values.put("project_id", archive.projectId());
                  values.put("number", Long.toString(archive.number()));
                  values.put("line", Integer.toString(rows.size()));
                  values.put("day", day.toString());
                  values.put(nameColumn, name);
                  for (int i = 0; i < total.length; i++) {
                    values.put(sumColumns.get(i), total[i].toString());
                  }
                  rows.add(new Row(values));
                }));
    return rows;
  }
}
