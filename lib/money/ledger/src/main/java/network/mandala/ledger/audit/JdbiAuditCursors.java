package network.mandala.ledger.audit;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.ledger.archive.DamagedArchive;
import network.mandala.ledger.archive.JdbiArchives;
import network.mandala.ledger.archive.Position;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.database.LedgerUnavailable;
import org.jdbi.v3.core.Handle;

/**
 * How far audits came without findings. Losing a cursor only makes the next audit longer. A cursor
 * is not signed, so a change to an older row is found only by archiving or by a full audit.
 */
public final class JdbiAuditCursors {
  private JdbiAuditCursors() {}

  static Optional<Position> find(Handle tx, String projectId) {
    try {
      return JdbiArchives.ifMigrated(
              () ->
                  tx.createQuery("select position from audit_cursor where project_id = :project")
                      .bind("project", projectId)
                      .mapTo(String.class)
                      .list())
          .stream()
          .findFirst()
          .map(Position::parse);
    } catch (DamagedArchive e) {
      return Optional.empty();
    }
  }

  static void save(LedgerDatabase database, String projectId, Position position) {
    write(
        database,
        "insert into audit_cursor (project_id, position) values (:project, :position) on duplicate"
            + " key update position = :position",
        Map.of("project", projectId, "position", position.json()));
  }

  /** Makes the next audit check all live rows of the project. */
  public static void reset(LedgerDatabase database, String projectId) {
    write(
        database,
        "delete from audit_cursor where project_id = :project",
        Map.of("project", projectId));
  }

  private static void write(LedgerDatabase database, String sql, Map<String, String> arguments) {
    try {
      database.inOneStatement(
          handle ->
              JdbiArchives.ifMigrated(
                  () -> List.of(handle.createUpdate(sql).bindMap(arguments).execute())));
    } catch (LedgerUnavailable e) {
      // A ledger that is full or read-only can still be audited.
    }
  }
}
