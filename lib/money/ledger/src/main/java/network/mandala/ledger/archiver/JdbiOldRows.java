package network.mandala.ledger.archiver;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.accounting.usage.Window;
import network.mandala.ledger.archive.ArchiveContent;
import network.mandala.ledger.archive.ArchiveIndex;
import network.mandala.ledger.archive.ArchivedCharge;
import network.mandala.ledger.archive.JdbiArchives;
import network.mandala.ledger.archive.Row;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * Selects and deletes the rows of an archive. The newest row of each selection stays: after a
 * restore, MySQL continues IDs from the highest that it finds, and must never repeat one.
 */
final class JdbiOldRows {
  /** These bound the memory that an archive needs, and how long its account is locked. */
  private static final int MAX_RECEIPTS = 1000;

  private static final int MAX_ROWS = 2000;

  private static final String CHARGES =
      "project_id = :project and window_start between :from and :to and :last >= sequence";

  private JdbiOldRows() {}

  static ArchiveContent select(Handle tx, ArchiveIndex previous, Instant before) {
    var receipts =
        allButTheLast(
                tx.createQuery(
                        "select body, signature, public_key, issued_at from receipt where"
                            + " project_id = :projectId and sequence > :lastSequence order by"
                            + " sequence limit :limit")
                    .bindMethods(previous),
                MAX_RECEIPTS)
            .takeWhile(row -> row.time("issued_at").isBefore(before))
            .map(JdbiOldRows::signedPart);
    var entries =
        allButTheLast(
                tx.createQuery(
                        "select * from entry force index (by_project) where project_id = :projectId"
                            + " and id > :lastEntryId order by id limit :limit")
                    .bindMethods(previous),
                MAX_ROWS)
            .takeWhile(row -> row.time("at").isBefore(before));
    var projectId = previous.projectId();
    var calls =
        allButTheLast(
                tx.createQuery(
                        "select * from gateway_call force index (by_project) where project_id "
                            + (projectId.equals(ArchiveIndex.NO_PROJECT)
                                ? "is null"
                                : "= :projectId")
                            + " order by id limit :limit")
                    .bindMethods(previous),
                MAX_ROWS)
            .filter(row -> row.time("at").isBefore(before));
    // Jobs look their holds up by key at any age, so only those of calls move.
    var holds =
        Stream.of("CAPTURED", "RELEASED", "EXPIRED")
            .flatMap(
                state ->
                    allButTheLast(
                        tx.createQuery(
                                "select * from hold force index (by_project) where project_id ="
                                    + " :project and state = :state and (idempotency_key like"
                                    + " 'inference:%' or idempotency_key like 'call:%') order by id"
                                    + " limit :limit")
                            .bind("project", projectId)
                            .bind("state", state),
                        MAX_ROWS))
            .filter(row -> row.time("settled_at").isBefore(before));
    return new ArchiveContent(receipts.toList(), entries.toList(), calls.toList(), holds.toList());
  }

  /** The live charges of an archive's receipts. */
  static Set<ArchivedCharge> charges(Handle tx, ArchiveIndex archive) {
    return tx.createQuery("select * from charge force index (primary) where " + CHARGES)
        .bindMap(chargesOf(archive))
        .map(JdbiArchives::row)
        .map(
            row ->
                new ArchivedCharge(
                    row.number("sequence"),
                    new Window(
                        row.time("window_start"), Duration.ofSeconds(row.number("window_seconds"))),
                    row.text("item"),
                    row.number("quantity"),
                    row.number("msat")))
        .set();
  }

  private static Map<String, Object> chargesOf(ArchiveIndex archive) {
    return Map.of(
        "project", archive.projectId(),
        "from", Instant.ofEpochSecond(archive.windowsFrom()),
        "to", Instant.ofEpochSecond(archive.windowsUntil()),
        "last", archive.lastSequence());
  }

  /** The archive is inserted already, in this transaction. */
  static void delete(Handle tx, ArchiveIndex archive, ArchiveContent content, int charges) {
    require(
        content.receipts().size(),
        tx.createUpdate(
                "delete from receipt where project_id = :projectId and :lastSequence >= sequence")
            .bindMethods(archive)
            .execute(),
        archive);
    require(
        charges,
        tx.createUpdate("delete from charge where " + CHARGES)
            .bindMap(chargesOf(archive))
            .execute(),
        archive);
    var entries = content.movedEntries();
    require(entries.size(), delete(tx, "entry where id", entries), archive);
    require(content.calls().size(), delete(tx, "gateway_call where id", content.calls()), archive);
    require(content.holds().size(), delete(tx, "hold where id", content.holds()), archive);
    delete(tx, "api_key_hold where hold_id", content.holds());
  }

  private static int delete(Handle tx, String tableAndKey, List<Row> rows) {
    return rows.isEmpty()
        ? 0
        : tx.createUpdate("delete from " + tableAndKey + " in (<ids>)")
            .bindList("ids", rows.stream().map(row -> row.number("id")).toList())
            .execute();
  }

  private static void require(int archived, int deleted, ArchiveIndex archive) {
    if (archived != deleted) {
      throw new IllegalArgumentException(
          "%s has %d rows of a table that has %d".formatted(archive.name(), archived, deleted));
    }
  }

  private static Stream<Row> allButTheLast(Query query, int most) {
    var rows = query.bind("limit", most + 1).map(JdbiArchives::row).list();
    return rows.stream().limit(Math.max(0, rows.size() - 1));
  }

  private static Row signedPart(Row receipt) {
    var values = new HashMap<>(receipt.values());
    values.remove("issued_at");
    return new Row(values);
  }
}
