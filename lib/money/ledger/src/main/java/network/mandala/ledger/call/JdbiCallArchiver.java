package network.mandala.ledger.call;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import network.mandala.ledger.archive.JdbiArchives;
import network.mandala.ledger.database.LedgerDatabase;
import org.jdbi.v3.core.Handle;

/**
 * Moves old calls into an archive for each of their two sides. Each receipt is signed already, so
 * these need no checkpoint. The newest call stays, so that a restore never repeats an ID.
 */
public record JdbiCallArchiver(LedgerDatabase database) {
  private static final int MAX_CALLS = 2000;

  /** Returns how many it has moved. An interrupt ends it after the current transaction. */
  public long archive(Instant before) {
    long moved = 0;
    for (int last = MAX_CALLS; last == MAX_CALLS && !Thread.currentThread().isInterrupted(); ) {
      last = database.inTransaction(tx -> archiveOldest(tx, before));
      moved += last;
    }
    return moved;
  }

  private static int archiveOldest(Handle tx, Instant before) {
    var oldest = JdbiArchives.ifMigrated(() -> lockOldest(tx));
    var calls =
        oldest.stream()
            .limit(Math.max(0, oldest.size() - 1))
            .takeWhile(call -> call.receipt().body().at().isBefore(before))
            .toList();
    if (calls.isEmpty()) {
      return 0;
    }
    for (var side : CallSide.values()) {
      calls.stream()
          .collect(Collectors.groupingBy(call -> side.projectOf(call.receipt().body())))
          .forEach((projectId, own) -> store(tx, projectId, side, own));
    }
    return tx.createUpdate("delete from agent_call where id in (<ids>)")
        .bindList("ids", calls.stream().map(RecordedCall::id).toList())
        .execute();
  }

  /** The lock admits one archiver at a time. */
  private static List<RecordedCall> lockOldest(Handle tx) {
    tx.createQuery("select migrated_at from archive_start for update").mapTo(String.class).list();
    return tx.createQuery("select * from agent_call order by id limit :limit")
        .bind("limit", MAX_CALLS + 1)
        .map(JdbiCalls::call)
        .list();
  }

  private static void store(Handle tx, String projectId, CallSide side, List<RecordedCall> calls) {
    tx.createUpdate(
            """
            insert into agent_call_archive (project_id, side, first_id, last_id, calls, satoshis,
              share, content)
            values (:project, :side, :first, :last, :calls, :satoshis, :share, :content)
            """)
        .bind("project", projectId)
        .bind("side", side)
        .bind("first", calls.getFirst().id())
        .bind("last", calls.getLast().id())
        .bindMethods(CallTotals.of(calls))
        .bind("content", ArchivedCalls.compress(calls))
        .execute();
  }
}
