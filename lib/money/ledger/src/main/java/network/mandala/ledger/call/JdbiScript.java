package network.mandala.ledger.call;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import network.mandala.ledger.archive.JdbiArchives;
import network.mandala.ledger.archive.Row;
import network.mandala.ledger.database.LedgerDatabase;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.StatementContext;

/**
 * A transaction in two round trips, one to lock and read and one to write, because a caller waits
 * for it. Each sends several statements; MySQL stops at the first that fails.
 */
final class JdbiScript {
  private final Handle handle;
  private boolean open;

  private JdbiScript(Handle handle) {
    this.handle = handle;
  }

  /** Retried like any transaction, and rolled back unless the work commits. */
  static <T> T run(LedgerDatabase database, Function<JdbiScript, T> work) {
    return database.inOneStatement(
        handle -> {
          var script = new JdbiScript(handle);
          try {
            return work.apply(script);
          } finally {
            script.rollBackIfOpen();
          }
        });
  }

  /** Begins the transaction, and returns the rows of each query. */
  List<List<Row>> begin(String queries, Map<String, ?> arguments) {
    open = true;
    try (var query = handle.createQuery("start transaction; " + queries)) {
      return query.bindMap(arguments).execute((sent, context) -> results(sent.get(), context));
    }
  }

  /**
   * @param statements each ends with a semicolon
   */
  void commit(String statements, Map<String, ?> arguments) {
    handle.createUpdate(statements + " commit").bindMap(arguments).execute();
    open = false;
  }

  private static List<List<Row>> results(Statement statement, StatementContext context)
      throws SQLException {
    var results = new ArrayList<List<Row>>();
    while (statement.getMoreResults()) {
      var rows = new ArrayList<Row>();
      for (var set = statement.getResultSet(); set.next(); ) {
        rows.add(JdbiArchives.row(set, context));
      }
      results.add(rows);
    }
    return results;
  }

  /** The pool does not know of this transaction, so the connection must never return with it. */
  private void rollBackIfOpen() {
    if (!open) {
      return;
    }
    var connection = handle.getConnection();
    try (var statement = connection.createStatement()) {
      statement.execute("rollback");
    } catch (SQLException e) {
      try {
        connection.abort(Runnable::run);
      } catch (SQLException closed) {
        // It has ended already, and its transaction with it.
      }
    }
  }
}
