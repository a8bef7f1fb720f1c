package network.mandala.ledger.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mandala.identity.PublicKey;
import network.mandala.ledger.archive.ArchiveIndex;
import network.mandala.ledger.archive.DamagedArchive;
import network.mandala.ledger.audit.AuditReport.Check;
import network.mandala.ledger.audit.AuditReport.Finding;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.grant.JdbiGrantedBalance;

/** {@link Audit} in MySQL, one project after the other. */
public final class JdbiAudit implements Audit {
  private final LedgerDatabase database;
  private final List<PublicKey> nodeKeys;
  private final Depth depth;

  /** How far back an audit goes. */
  public enum Depth {
    /** What was added since the last audit without findings. */
    INCREMENTAL,
    /** Everything, also archives. */
    FULL
  }

  public JdbiAudit(LedgerDatabase database, List<PublicKey> nodeKeys, Depth depth) {
    this.nodeKeys = List.copyOf(nodeKeys);
    this.database = database;
    this.depth = depth;
  }

  @Override
  public AuditReport run() {
    var at =
        database.read(
            handle ->
                handle
                    .createQuery("select utc_timestamp(6) as now")
                    .map((row, context) -> row.getTimestamp("now").toInstant())
                    .one());
    var projects =
        database.read(
            handle ->
                handle
                    .createQuery("select project_id from account order by project_id")
                    .mapTo(String.class)
                    .list());
    var findings = new ArrayList<Finding>();
    long entries = 0;
    long receipts = 0;
    long verified = 0;
    for (var projectId : projects) {
      var result = check(projectId);
      if (!result.findings().isEmpty()) {
        JdbiAuditCursors.reset(database, projectId);
      } else if (!result.to().equals(result.from())) {
        JdbiAuditCursors.save(database, projectId, result.to());
      }
      findings.addAll(result.findings());
      if (result.findings().isEmpty()) {
        grants(projectId).ifPresent(findings::add);
      }
      entries += result.to().entries();
      receipts += result.to().sequence();
      verified += result.verifiedReceipts();
    }
    if (depth == Depth.FULL) {
      findings.addAll(check(ArchiveIndex.NO_PROJECT).findings());
    }
    return new AuditReport(at, projects.size(), entries, receipts, verified, findings);
  }

  /** Also keeps the stored granted balance recent, so that an exit has few entries to read. */
  private Optional<Finding> grants(String projectId) {
    try {
      var problem =
          depth == Depth.FULL
              ? JdbiGrantedBalance.recompute(database, projectId)
              : Optional.<String>empty();
      JdbiGrantedBalance.loadAndStore(database, projectId);
      return problem.map(message -> new Finding(Check.GRANTS, projectId, message));
    } catch (DamagedArchive e) {
      return Optional.of(new Finding(Check.ARCHIVES, projectId, e.getMessage()));
    }
  }

  private JdbiProjectAudit.Result check(String projectId) {
    return database.readAtOneMoment(
        tx ->
            switch (depth) {
              case INCREMENTAL -> JdbiProjectAudit.incremental(tx, projectId, nodeKeys);
              case FULL -> JdbiProjectAudit.full(tx, projectId, nodeKeys);
            });
  }
}
