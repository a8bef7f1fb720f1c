package network.mandala.admin.migrate;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import network.mandala.terminal.Failure;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.transaction.TransactionIsolationLevel;

/** Reads a Mandala Node's or CARS node's MySQL at one moment, and never writes to it. */
final class JdbiSource {
  static final int MOST_PROJECTS = 100_000;

  private JdbiSource() {}

  /** The oldest project first. */
  static List<SourceRow> load(SourceAddress address) {
    try (var handle = Jdbi.open(address.jdbcUrl(), address.properties())) {
      return handle
          .setReadOnly(true)
          .inTransaction(TransactionIsolationLevel.REPEATABLE_READ, JdbiSource::projects);
    } catch (JdbiException e) {
      var reason = Failure.words(e.getCause() == null ? e : e.getCause());
      throw new Failure(
          "cannot read a Mandala Node's database at %s: %s. Check --database"
              .formatted(address, reason.lines().findFirst().orElse("")),
          e);
    }
  }

  private static List<SourceRow> projects(Handle tx) {
    if (tx.createQuery("select count(*) from projects").mapTo(Long.class).one() > MOST_PROJECTS) {
      throw new Failure("the database has more than %d projects".formatted(MOST_PROJECTS));
    }
    var admins = admins(tx);
    return tx.createQuery("select * from projects order by id")
        .map(
            (row, _) ->
                new SourceRow(
                    row.getLong("id"),
                    text(row, "project_uuid"),
                    text(row, "name"),
                    text(row, "network"),
                    Objects.requireNonNullElse(row.getBigDecimal("balance"), BigDecimal.ZERO),
                    text(row, "private_key"),
                    // A CARS node lacks both columns, and gives every project its key.
                    !has(row, "requires_blockchain_funding")
                        || row.getBoolean("requires_blockchain_funding"),
                    has(row, "agent_config") ? text(row, "agent_config") : "",
                    text(row, "backend_custom_domain"),
                    text(row, "frontend_custom_domain"),
                    admins.getOrDefault(row.getLong("id"), List.of())))
        .list();
  }

  private static Map<Long, List<SourceRow.Member>> admins(Handle tx) {
    return tx.createQuery(
            """
            select project_id, identity_key, cast(added_at as char) as added from project_admins
            order by added_at is null, added_at, identity_key
            """)
        .reduceResultSet(
            new HashMap<Long, List<SourceRow.Member>>(),
            (admins, row, _) -> {
              admins
                  .computeIfAbsent(row.getLong("project_id"), _ -> new ArrayList<>())
                  .add(new SourceRow.Member(text(row, "identity_key"), text(row, "added")));
              return admins;
            });
  }

  private static String text(ResultSet row, String column) throws SQLException {
    return Objects.requireNonNullElse(row.getString(column), "").strip();
  }

  private static boolean has(ResultSet row, String column) throws SQLException {
    var columns = row.getMetaData();
    for (int i = 1; i <= columns.getColumnCount(); i++) {
      if (columns.getColumnLabel(i).equalsIgnoreCase(column)) {
        return true;
      }
    }
    return false;
  }
}
