package network.mandala.ledger.audit;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import network.mandala.accounting.receipt.Receipt;
import network.mandala.identity.PublicKey;
import network.mandala.ledger.archive.ArchiveIndex;
import network.mandala.ledger.archive.JdbiArchives;
import network.mandala.ledger.archive.Position;
import network.mandala.ledger.archive.Row;
import network.mandala.ledger.audit.AuditReport.Check;
import network.mandala.ledger.audit.AuditReport.Finding;
import network.mandala.ledger.call.JdbiCallAudit;
import network.mandala.ledger.receipt.JdbiReceipts;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/** Audits one project on a snapshot. */
final class JdbiProjectAudit {
  private static final int ROWS_AT_ONCE = 1000;

  private final Handle tx;
  private final String projectId;
  private final Position from;
  private final Replay replay;
  private final JdbiCallAudit calls;

  private JdbiProjectAudit(Handle tx, String projectId, Position from, List<PublicKey> nodeKeys) {
    this.tx = tx;
    this.projectId = projectId;
    this.from = from;
    replay = new Replay(projectId, from, nodeKeys);
    calls = new JdbiCallAudit(tx, projectId, nodeKeys);
  }

  /**
   * What was found.
   *
   * @param from where the audit began
   */
  record Result(Position from, Position to, long verifiedReceipts, List<Finding> findings) {}

  /** From the last audit without findings, or else from the newest checkpoint. */
  static Result incremental(Handle tx, String projectId, List<PublicKey> nodeKeys) {
    var newest = JdbiArchives.newest(tx, projectId);
    var archived = JdbiArchiveAudit.signedPosition(tx, newest, nodeKeys);
    if (archived.isEmpty()) {
      var finding = new Finding(Check.ARCHIVES, projectId, JdbiArchiveAudit.unsigned(newest));
      return new Result(Position.START, Position.START, 0, List.of(finding));
    }
    var from =
        JdbiAuditCursors.find(tx, projectId)
            .filter(cursor -> cursor.covers(archived.get()))
            .orElse(archived.get());
    var audit = new JdbiProjectAudit(tx, projectId, from, nodeKeys);
    audit.liveRows(from.sequence() == archived.get().sequence() ? Charges.ALL : Charges.NEW);
    // Only an audit that has read all live entries anyway.
    if (from.entryId() == archived.get().entryId()
        && audit.replay.position().entryId() != from.entryId()) {
      audit.callTotals();
    }
    return audit.result();
  }

  static Result full(Handle tx, String projectId, List<PublicKey> nodeKeys) {
    var audit = new JdbiProjectAudit(tx, projectId, Position.START, nodeKeys);
    if (JdbiArchiveAudit.replay(tx, projectId, nodeKeys, audit.replay)
        && !projectId.equals(ArchiveIndex.NO_PROJECT)) {
      audit.liveRows(Charges.ALL);
      audit.callTotals();
      audit.calls.archives().forEach(problem -> audit.replay.find(Check.CALLS, problem));
    }
    return audit.result();
  }

  /** Which live charges are compared with receipts. */
  private enum Charges {
    ALL,
    NEW
  }

  private Result result() {
    return new Result(from, replay.position(), replay.verifiedReceipts(), replay.findings());
  }

  private void liveRows(Charges charges) {
    var start = replay.position();
    var account =
        query("select * from account where project_id = :project").map(JdbiArchives::row).one();
    entries(start.entryId());
    balances(account);
    holds(account);
    if (replay.position().entryId() != start.entryId()) {
      calls.earnings(start.entryId()).forEach(problem -> replay.find(Check.CALLS, problem));
    }
    try {
      receipts(start.sequence(), account);
    } catch (IllegalArgumentException e) {
      replay.find(Check.RECEIPTS, "a receipt cannot be read: " + e.getMessage());
      return;
    }
    carries();
    charges(start, charges);
    postings(account);
  }

  private void callTotals() {
    calls.totals().forEach(problem -> replay.find(Check.CALLS, problem));
  }

  private void entries(long afterId) {
    List<Row> page;
    long after = afterId;
    do {
      page =
          query(
                  "select * from entry force index (by_project) where project_id = :project and id"
                      + " > :after order by id limit :limit")
              .bind("after", after)
              .bind("limit", ROWS_AT_ONCE)
              .map(JdbiArchives::row)
              .list();
      page.forEach(replay::add);
      after = replay.position().entryId();
    } while (page.size() == ROWS_AT_ONCE);
  }

  private void balances(Row account) {
    var sums = replay.position().balances();
    for (var column : Replay.ACCOUNTS) {
      long sum = sums.getOrDefault(column, 0L);
      if (account.number(column) != sum) {
        replay.find(
            Check.BALANCES,
            "%s is %d sat, and its entries sum to %d sat"
                .formatted(column, account.number(column), sum));
      }
    }
  }

  private void holds(Row account) {
    long held = account.number("holds");
    long open =
        query(
                "select coalesce(sum(amount), 0) from hold where project_id = :project and state ="
                    + " 'OPEN'")
            .mapTo(Long.class)
            .one();
    if (held != open) {
      replay.find(Check.HOLDS, held + " sat are held, and the open holds sum to " + open + " sat");
    }
  }

  private void receipts(long afterSequence, Row account) {
    List<Receipt> page;
    long next = afterSequence + 1;
    do {
      page = JdbiReceipts.live(tx, projectId, next, ROWS_AT_ONCE);
      page.forEach(replay::add);
      next += ROWS_AT_ONCE;
    } while (page.size() == ROWS_AT_ONCE);
    var position = replay.position();
    if (account.number("receipt_sequence") != position.sequence()
        || !account.text("receipt_hash").equals(position.receiptHash())) {
      replay.find(Check.RECEIPTS, "the account does not name the newest of its receipts");
    }
  }

  private void carries() {
    var stored =
        query("select item, carry from remainder where project_id = :project")
            .map(JdbiArchives::row)
            .collect(Collectors.toMap(row -> row.text("item"), row -> row.number("carry")));
    replay
        .position()
        .carries()
        .forEach(
            (item, carry) -> {
              if (!carry.equals(stored.get(item))) {
                replay.find(
                    Check.CHARGES,
                    "the receipts left a carry of %d for %s, not %s"
                        .formatted(carry, item, stored.get(item)));
              }
            });
  }

  private void charges(Position start, Charges which) {
    long signed = replay.position().millisatoshis() - start.millisatoshis();
    var receipts =
        query(
                "select coalesce(sum(msat), 0) as msat, min(window_start) as oldest from receipt"
                    + " force index (primary) where project_id = :project and sequence > :after")
            .bind("after", start.sequence())
            .map(JdbiArchives::row)
            .one();
    if (which == Charges.NEW && receipts.text("oldest") == null) {
      return;
    }
    long charges =
        query(
                "select coalesce(sum(msat), 0) from charge force index (primary) where project_id ="
                    + " :project and window_start >= :from and sequence > :after")
            .bind("from", which == Charges.ALL ? Instant.EPOCH : receipts.time("oldest"))
            .bind("after", which == Charges.ALL ? Long.MIN_VALUE : start.sequence())
            .mapTo(Long.class)
            .one();
    if (charges != signed || receipts.number("msat") != signed) {
      replay.find(
          Check.CHARGES,
          "its charges sum to %d msat, and its receipts to %d msat, of which %d are signed"
              .formatted(charges, receipts.number("msat"), signed));
    }
  }

  private void postings(Row account) {
    var position = replay.position();
    long carry = account.number("msat_carry");
    if (position.debitedSatoshis() * 1000 + carry != position.millisatoshis()) {
      replay.find(
          Check.CHARGES,
          "%d sat were posted and %d msat are carried, and its receipts sum to %d msat"
              .formatted(position.debitedSatoshis(), carry, position.millisatoshis()));
    }
  }

  private Query query(String sql) {
    return tx.createQuery(sql).bind("project", projectId);
  }
}
