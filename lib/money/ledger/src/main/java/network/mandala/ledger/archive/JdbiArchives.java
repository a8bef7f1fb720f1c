package network.mandala.ledger.archive;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.statement.Query;
import org.jdbi.v3.core.statement.StatementContext;

/**
 * Reads archives. Use it together with live rows only on one snapshot or with the account locked,
 * because rows move from there to here.
 */
public final class JdbiArchives {
  private static final int NO_SUCH_TABLE = 1146;
  private static final Set<Integer> BINARY =
      Set.of(Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY);

  private JdbiArchives() {}

  /**
   * @param condition SQL that follows {@code where}
   */
  public static List<ArchiveIndex> find(Handle tx, String condition, Consumer<Query> bind) {
    var query =
        tx.createQuery(
            "select project_id, number, last_sequence, last_entry_id, last_call_id, last_hold_id,"
                + " first_entry_id, entry_kinds, entries_from, entries_until, windows_from,"
                + " windows_until from archive where "
                + condition);
    bind.accept(query);
    return ifMigrated(() -> query.map(JdbiArchives::index).list());
  }

  private static ArchiveIndex index(ResultSet row, StatementContext context) throws SQLException {
    return new ArchiveIndex(
        row.getString("project_id"),
        row.getLong("number"),
        row.getLong("last_sequence"),
        row.getLong("last_entry_id"),
        row.getLong("last_call_id"),
        row.getLong("last_hold_id"),
        row.getLong("first_entry_id"),
        row.getString("entry_kinds"),
        row.getLong("entries_from"),
        row.getLong("entries_until"),
        row.getLong("windows_from"),
        row.getLong("windows_until"));
  }

  /** Number 0 if the project has none. */
  public static ArchiveIndex newest(Handle tx, String projectId) {
    var found =
        find(
            tx,
            "project_id = :project order by number desc limit 1",
            query -> query.bind("project", projectId));
    return found.isEmpty() ? ArchiveIndex.none(projectId) : found.getFirst();
  }

  /**
   * @throws DamagedArchive if it cannot be decompressed
   */
  public static ArchiveContent content(Handle tx, ArchiveIndex archive) {
    return ArchiveContent.decompress(bytes(tx, archive), archive.name());
  }

  public static byte[] bytes(Handle tx, ArchiveIndex archive) {
    return tx.createQuery(
            "select content from archive where project_id = :projectId and number = :number")
        .bindMethods(archive)
        .mapTo(byte[].class)
        .one();
  }

  public static Checkpoint.Signed checkpoint(Handle tx, ArchiveIndex archive) {
    return tx.createQuery(
            "select checkpoint, signature, public_key from archive where project_id ="
                + " :projectId and number = :number")
        .bindMethods(archive)
        .map(
            (row, _) -> new Checkpoint.Signed(row.getString(1), row.getString(2), row.getString(3)))
        .one();
  }

  /**
   * Reads a table that came with archives. It counts as empty before that migration, because a new
   * command line also works with an older installation.
   */
  public static <T> List<T> ifMigrated(Supplier<List<T>> read) {
    try {
      return read.get();
    } catch (JdbiException e) {
      if (e.getCause() instanceof SQLException sql && sql.getErrorCode() == NO_SUCH_TABLE) {
        return List.of();
      }
      throw e;
    }
  }

  /** Lets this connection insert charges for times that archives cover, which a trigger refuses. */
  public static void allowLateCharges(Handle tx) {
    tx.execute("set @mandala_reads_archives = 1");
  }

  /** A mapper for any query. */
  public static Row row(ResultSet row, StatementContext context) throws SQLException {
    var columns = row.getMetaData();
    var values = new HashMap<String, String>();
    for (int i = 1; i <= columns.getColumnCount(); i++) {
      boolean binary = BINARY.contains(columns.getColumnType(i)) && row.getBytes(i) != null;
      values.put(
          columns.getColumnLabel(i),
          binary ? HexFormat.of().formatHex(row.getBytes(i)) : row.getString(i));
    }
    return new Row(values);
  }
}
