package network.mandala.ledger.call;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import network.mandala.accounting.receipt.CallReceipt;
import network.mandala.ledger.archive.JdbiArchives;
import network.mandala.ledger.database.LedgerDatabase;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.StatementContext;

/** {@link Calls} in MySQL. */
public record JdbiCalls(LedgerDatabase database) implements Calls {
  @Override
  public List<AgentEarnings> earnings(String projectId, LocalDate first, LocalDate last) {
    return earnings(
        "project_id = :project and", Map.of("project", projectId, "first", first, "last", last));
  }

  @Override
  public List<AgentEarnings> earningsOfAll(LocalDate first, LocalDate last) {
    return earnings("", Map.of("first", first, "last", last));
  }

  private List<AgentEarnings> earnings(String projects, Map<String, Object> arguments) {
    var sql =
        """
        select project_id, agent, sum(calls), sum(satoshis), sum(share) from agent_call_day
        where %s side = 'EARNED' and day between :first and :last
        group by project_id, agent order by project_id, agent
        """
            .formatted(projects);
    return database.read(
        handle ->
            JdbiArchives.ifMigrated(
                () -> handle.createQuery(sql).bindMap(arguments).map(JdbiCalls::sum).list()));
  }

  private static AgentEarnings sum(ResultSet row, StatementContext context) throws SQLException {
    return new AgentEarnings(
        row.getString(1), row.getString(2), row.getLong(3), row.getLong(4), row.getLong(5));
  }

  @Override
  public List<RecordedCall> receipts(
      String projectId, Set<CallSide> sides, long beforeId, int limit) {
    if (limit < 1 || limit > MAX_PAGE) {
      throw new IllegalArgumentException("limit: must be 1 to " + MAX_PAGE + ", was " + limit);
    }
    var page = new TreeMap<Long, RecordedCall>(Comparator.reverseOrder());
    for (var side : sides) {
      database
          .readAtOneMoment(
              tx -> JdbiArchives.ifMigrated(() -> newest(tx, projectId, side, beforeId, limit)))
          .forEach(call -> page.put(call.id(), call));
    }
    return page.values().stream().limit(limit).toList();
  }

  /** At least {@code limit}, if there are as many. */
  private static List<RecordedCall> newest(
      Handle tx, String projectId, CallSide side, long beforeId, int limit) {
    var calls =
        new ArrayList<>(
            tx.createQuery(
                    "select * from "
                        + side.liveRows()
                        + " and :before > id order by id desc limit :limit")
                .bind("project", projectId)
                .bind("before", beforeId)
                .bind("limit", limit)
                .map(JdbiCalls::call)
                .list());
    while (calls.size() < limit) {
      long before = calls.isEmpty() ? beforeId : calls.getLast().id();
      var archive =
          tx.createQuery(
                  "select content from agent_call_archive where project_id = :project and side ="
                      + " :side and :before > first_id order by first_id desc limit 1")
              .bind("project", projectId)
              .bind("side", side)
              .bind("before", before)
              .mapTo(byte[].class)
              .findOne();
      var older =
          archive.map(ArchivedCalls::decompress).orElse(List.of()).reversed().stream()
              .filter(call -> call.id() < before)
              .toList();
      if (older.isEmpty()) {
        break;
      }
      calls.addAll(older);
    }
    return calls;
  }

  static RecordedCall call(ResultSet row, StatementContext context) throws SQLException {
    return new RecordedCall(
        row.getLong("id"),
        CallReceipt.of(
            row.getString("body"), row.getString("signature"), row.getString("public_key")));
  }
}
