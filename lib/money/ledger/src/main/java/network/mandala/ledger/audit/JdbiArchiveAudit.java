package network.mandala.ledger.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.mandala.identity.PublicKey;
import network.mandala.ledger.archive.ArchiveContent;
import network.mandala.ledger.archive.ArchiveIndex;
import network.mandala.ledger.archive.Checkpoint;
import network.mandala.ledger.archive.DailyTotals;
import network.mandala.ledger.archive.DamagedArchive;
import network.mandala.ledger.archive.JdbiArchives;
import network.mandala.ledger.archive.Position;
import network.mandala.ledger.archive.Row;
import network.mandala.ledger.audit.AuditReport.Check;
import network.mandala.ledger.receipt.JdbiArchivedReceipts;
import org.jdbi.v3.core.Handle;

/** Audits a project's archives on a snapshot. */
public final class JdbiArchiveAudit {
  private JdbiArchiveAudit() {}

  /**
   * The position after an archive, if its checkpoint has one of the installation's keys or that of
   * the project's first checkpoint.
   */
  public static Optional<Position> signedPosition(
      Handle tx, ArchiveIndex archive, List<PublicKey> nodeKeys) {
    if (archive.number() == 0) {
      return Optional.of(Position.START);
    }
    var keys = new ArrayList<>(nodeKeys.stream().map(PublicKey::hex).toList());
    keys.addAll(
        tx.createQuery("select public_key from archive where project_id = :project and number = 1")
            .bind("project", archive.projectId())
            .mapTo(String.class)
            .list());
    try {
      return Optional.of(JdbiArchives.checkpoint(tx, archive))
          .filter(signed -> signed.isSignedBy(keys))
          .map(Checkpoint.Signed::parse)
          .filter(checkpoint -> checkpoint.projectId().equals(archive.projectId()))
          .filter(checkpoint -> checkpoint.number() == archive.number())
          .map(Checkpoint::position);
    } catch (DamagedArchive e) {
      return Optional.empty();
    }
  }

  /** What to say when {@link #signedPosition} is empty. */
  public static String unsigned(ArchiveIndex archive) {
    return "the checkpoint of archive %d was changed, or signed with another key"
        .formatted(archive.number());
  }

  /**
   * Replays all archives, and compares each with its checkpoint, index and totals.
   *
   * @return false if one cannot be read, so that the replay cannot go on
   */
  static boolean replay(Handle tx, String projectId, List<PublicKey> nodeKeys, Replay replay) {
    var previous = ArchiveIndex.none(projectId);
    var previousHash = "";
    for (var archive :
        JdbiArchives.find(
            tx,
            "project_id = :project order by number",
            query -> query.bind("project", projectId))) {
      if (signedPosition(tx, archive, nodeKeys).isEmpty()) {
        replay.find(Check.ARCHIVES, unsigned(archive));
      }
      var signed = JdbiArchives.checkpoint(tx, archive);
      try {
        var bytes = JdbiArchives.bytes(tx, archive);
        replay(tx, previous, archive, ArchiveContent.decompress(bytes, archive.name()), replay);
        var expected =
            Checkpoint.of(projectId, archive.number(), previousHash, bytes, replay.position());
        if (!signed.parse().equals(expected)) {
          replay.find(
              Check.ARCHIVES, "archive " + archive.number() + " differs from its checkpoint");
        }
      } catch (DamagedArchive | IllegalArgumentException e) {
        replay.find(Check.ARCHIVES, "archive " + archive.number() + " cannot be read");
        return false;
      }
      previous = archive;
      previousHash = signed.hash();
    }
    return true;
  }

  private static void replay(
      Handle tx,
      ArchiveIndex previous,
      ArchiveIndex archive,
      ArchiveContent content,
      Replay replay) {
    var receipts = JdbiArchivedReceipts.parse(content);
    var charges = JdbiArchivedReceipts.charges(receipts);
    content.entries().forEach(replay::add);
    receipts.forEach(replay::add);
    if (!previous.next(content, charges).equals(archive)) {
      replay.find(
          Check.ARCHIVES,
          "archive %d does not follow archive %d".formatted(archive.number(), previous.number()));
    }
    DailyTotals.of(archive, content, charges)
        .forEach(
            (table, expected) -> {
              if (!totals(tx, table, archive).equals(expected)) {
                replay.find(Check.ARCHIVES, table + " differs from archive " + archive.number());
              }
            });
    var kept = content.keptEntries();
    var live =
        tx.createQuery(
                "select * from entry where project_id = :project and id > :after and :last >= id"
                    + " order by id")
            .bind("project", archive.projectId())
            .bind("after", previous.lastEntryId())
            .bind("last", archive.lastEntryId())
            .map(JdbiArchives::row)
            .list();
    if (live.size() != kept.size()
        || !IntStream.range(0, kept.size()).allMatch(i -> live.get(i).includes(kept.get(i)))) {
      replay.find(
          Check.ARCHIVES, "live entries differ from their copies in archive " + archive.number());
    }
  }

  private static List<Row> totals(Handle tx, String table, ArchiveIndex archive) {
    return tx.createQuery(
            "select * from "
                + table
                + " where project_id = :projectId and number = :number order by line")
        .bindMethods(archive)
        .map(JdbiArchives::row)
        .list();
  }
}
