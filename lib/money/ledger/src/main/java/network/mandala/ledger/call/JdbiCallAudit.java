package network.mandala.ledger.call;

import java.util.ArrayList;
import java.util.List;
import network.mandala.accounting.receipt.CallReceipt;
import network.mandala.identity.PublicKey;
import network.mandala.ledger.archive.JdbiArchives;
import network.mandala.ledger.archive.Row;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/** Audits a project's calls on a snapshot. Each method returns what is wrong. */
public final class JdbiCallAudit {
  private static final int ROWS_AT_ONCE = 1000;

  /** One wrong key makes every receipt wrong. */
  private static final int MAX_PROBLEMS = 20;

  private static final String SUMS =
      "select coalesce(sum(%s), 0), coalesce(sum(satoshis), 0), coalesce(sum(share), 0) from %s";

  /** The payer's entry may be archived already, and so may the call. */
  private static final String EARNINGS =
      """
      select e.id as entry_id, e.tenant_funds, e.adjustments, c.*, p.project_id as paid_by,
        p.provider_revenue as paid
      from entry e force index (by_project)
        join agent_call c on c.hold_id = cast(substring(e.idempotency_key, 9) as signed)
        left join entry p on p.idempotency_key = concat('capture:', substring(e.idempotency_key, 9))
      where e.project_id = :project and e.id > :after and e.idempotency_key like 'earning:%'
      order by e.id limit :limit
      """;

  private final Handle tx;
  private final String projectId;
  private final List<PublicKey> nodeKeys;

  /**
   * @param nodeKeys that the installation has had; without any, a receipt is checked with its own
   */
  public JdbiCallAudit(Handle tx, String projectId, List<PublicKey> nodeKeys) {
    this.tx = tx;
    this.projectId = projectId;
    this.nodeKeys = nodeKeys;
  }

  /** Verifies the calls that were earned after an entry. */
  public List<String> earnings(long afterEntryId) {
    return JdbiArchives.ifMigrated(
        () -> {
          var problems = new ArrayList<String>();
          verifyEarnings(afterEntryId, problems);
          return problems;
        });
  }

  /** Compares receipts, daily totals and journal. It reads all live calls of the project. */
  public List<String> totals() {
    return JdbiArchives.ifMigrated(
        () -> {
          var problems = new ArrayList<String>();
          for (var side : CallSide.values()) {
            var days = stored("agent_call_day", side);
            var calls = sum(query(SUMS.formatted("1", side.liveRows())));
            var receipts = calls.plus(stored("agent_call_archive", side));
            if (!days.equals(receipts)) {
              problems.add(
                  "its daily totals have %s as %s, and its receipts %s"
                      .formatted(days.text(), side, receipts.text()));
            }
            if (side == CallSide.EARNED && days.calls() > 0) {
              requireCredited(days.earned(), problems);
            }
          }
          return problems;
        });
  }

  /** Verifies every archived receipt. */
  public List<String> archives() {
    var problems = new ArrayList<String>();
    for (var archive :
        JdbiArchives.ifMigrated(
            () ->
                query(
                        "select side, first_id, calls, satoshis, share from agent_call_archive"
                            + " where project_id = :project")
                    .map(JdbiArchives::row)
                    .list())) {
      if (problems.size() < MAX_PROBLEMS && !isSound(archive)) {
        problems.add(
            "its archive of %s calls from %s on was changed, or signed with another key"
                .formatted(archive.text("side"), archive.text("first_id")));
      }
    }
    return problems;
  }

  private boolean isSound(Row archive) {
    var side = CallSide.valueOf(archive.text("side"));
    var content =
        query(
                "select content from agent_call_archive where project_id = :project and side ="
                    + " :side and first_id = :first")
            .bind("side", side)
            .bind("first", archive.number("first_id"))
            .mapTo(byte[].class)
            .one();
    try {
      var calls = ArchivedCalls.decompress(content);
      var totals =
          new CallTotals(
              archive.number("calls"), archive.number("satoshis"), archive.number("share"));
      return CallTotals.of(calls).equals(totals)
          && calls.stream()
              .map(RecordedCall::receipt)
              .allMatch(one -> side.projectOf(one.body()).equals(projectId) && isSigned(one));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** Of the entries of kind CAPTURE, only earnings add to a project. */
  private void requireCredited(long earned, List<String> problems) {
    long credited =
        query(
                """
            select (select coalesce(sum(added), 0) from archived_entries
                where project_id = :project and kind = 'CAPTURE')
              + coalesce(sum(tenant_funds), 0)
            from entry force index (by_project)
            where project_id = :project and idempotency_key like 'earning:%'
            """)
            .mapTo(Long.class)
            .one();
    if (credited != earned) {
      problems.add("its calls earned %d sat, and %d sat were credited".formatted(earned, credited));
    }
  }

  private void verifyEarnings(long afterEntryId, List<String> problems) {
    List<Row> page;
    long after = afterEntryId;
    do {
      page =
          query(EARNINGS)
              .bind("after", after)
              .bind("limit", ROWS_AT_ONCE)
              .map(JdbiArchives::row)
              .list();
      for (var call : page) {
        after = call.number("entry_id");
        if (problems.size() < MAX_PROBLEMS && !agrees(call)) {
          problems.add(
              "call %s differs from its receipt or from entry %d, or was signed with another key"
                  .formatted(call.text("id"), after));
        }
      }
    } while (page.size() == ROWS_AT_ONCE);
  }

  private boolean agrees(Row call) {
    try {
      var receipt =
          CallReceipt.of(call.text("body"), call.text("signature"), call.text("public_key"));
      var body = receipt.body();
      return isSigned(receipt)
          && body.projectId().equals(projectId)
          && body.payerId().equals(call.text("payer_id"))
          && body.satoshis() == call.number("satoshis")
          && body.shareSatoshis() == call.number("share")
          && body.earnedSatoshis() == call.number("tenant_funds")
          && body.earnedSatoshis() == -call.number("adjustments")
          && (call.text("paid_by") == null
              || (body.payerId().equals(call.text("paid_by"))
                  && body.satoshis() == call.number("paid")));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private boolean isSigned(CallReceipt receipt) {
    return receipt.isSignedBy(
        nodeKeys.isEmpty() ? List.of(PublicKey.parse(receipt.publicKey())) : nodeKeys);
  }

  private CallTotals stored(String table, CallSide side) {
    return sum(
        query(SUMS.formatted("calls", table + " where project_id = :project and side = :side"))
            .bind("side", side));
  }

  private static CallTotals sum(Query sums) {
    return sums.map((row, _) -> new CallTotals(row.getLong(1), row.getLong(2), row.getLong(3)))
        .one();
  }

  private Query query(String sql) {
    return tx.createQuery(sql).bind("project", projectId);
  }
}
