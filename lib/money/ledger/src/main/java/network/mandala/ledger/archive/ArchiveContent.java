package network.mandala.ledger.archive;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The rows in one archive.
 *
 * @param receipts body, signature and key of consecutive receipts; the other columns follow from
 *     the body
 * @param entries consecutive entries of every kind, also those that stay live
 * @param calls model calls
 * @param holds settled holds of calls of models and agents
 */
public record ArchiveContent(
    List<Row> receipts, List<Row> entries, List<Row> calls, List<Row> holds) {
  /**
   * The kinds of entries that leave the live table. A receipt's sequence or a hold's state makes
   * each of them once. All others stay, because their idempotency keys do that.
   */
  public static final Set<String> MOVED_KINDS = Set.of("DEBIT", "HOLD", "CAPTURE", "RELEASE");

  /** Column by column, which compresses better than row by row. */
  private record Columns(
      Map<String, List<String>> receipts,
      Map<String, List<String>> entries,
      Map<String, List<String>> calls,
      Map<String, List<String>> holds) {}

  public boolean isEmpty() {
    return receipts.isEmpty() && entries.isEmpty() && calls.isEmpty() && holds.isEmpty();
  }

  public List<Row> movedEntries() {
    return entries.stream().filter(entry -> MOVED_KINDS.contains(entry.text("kind"))).toList();
  }

  public List<Row> keptEntries() {
    return entries.stream().filter(entry -> !MOVED_KINDS.contains(entry.text("kind"))).toList();
  }

  public byte[] compress() {
    var bytes = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(bytes)) {
      ArchiveJson.MAPPER.writeValue(
          gzip, new Columns(columns(receipts), columns(entries), columns(calls), columns(holds)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /**
   * @param what names the archive in an error
   * @throws DamagedArchive if these are not bytes of {@link #compress}
   */
  public static ArchiveContent decompress(byte[] bytes, String what) {
    try (var gzip = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
      // To the end, where gzip has its checksum.
      var all = ArchiveJson.MAPPER.readValue(gzip.readAllBytes(), Columns.class);
      return new ArchiveContent(
          rows(all.receipts()), rows(all.entries()), rows(all.calls()), rows(all.holds()));
    } catch (IOException | RuntimeException e) {
      throw new DamagedArchive(what + " is damaged: compare it with a backup", e);
    }
  }

  private static Map<String, List<String>> columns(List<Row> rows) {
    var columns = new TreeMap<String, List<String>>();
    for (var row : rows) {
      row.values()
          .forEach(
              (name, value) -> columns.computeIfAbsent(name, _ -> new ArrayList<>()).add(value));
    }
    return columns;
  }

  private static List<Row> rows(Map<String, List<String>> columns) {
    var rows = new ArrayList<Row>();
    columns.forEach(
        (name, values) -> {
          for (int i = 0; i < values.size(); i++) {
            if (i == rows.size()) {
              rows.add(new Row(new HashMap<>()));
            }
            rows.get(i).values().put(name, values.get(i));
          }
        });
    return rows;
  }
}
