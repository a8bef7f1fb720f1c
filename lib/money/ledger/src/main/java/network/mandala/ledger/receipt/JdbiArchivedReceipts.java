package network.mandala.ledger.receipt;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import network.mandala.accounting.receipt.Receipt;
import network.mandala.accounting.receipt.ReceiptJson;
import network.mandala.identity.Sha256;
import network.mandala.ledger.archive.ArchiveContent;
import network.mandala.ledger.archive.ArchiveIndex;
import network.mandala.ledger.archive.ArchivedCharge;
import network.mandala.ledger.archive.JdbiArchives;
import network.mandala.ledger.archive.Row;
import org.jdbi.v3.core.Handle;

/** Reads receipts, and the charges in them, from archives. */
public final class JdbiArchivedReceipts {
  private JdbiArchivedReceipts() {}

  /** As {@link Receipts#of}, as far as they are archived. */
  static List<Receipt> of(Handle tx, String projectId, long fromSequence, int limit) {
    var receipts = new ArrayList<Receipt>();
    while (receipts.size() < limit) {
      long next = Math.max(fromSequence, 1) + receipts.size();
      var found =
          JdbiArchives.find(
              tx,
              "project_id = :project and last_sequence >= :next order by last_sequence, number"
                  + " limit 1",
              query -> query.bind("project", projectId).bind("next", next));
      var rows =
          found.isEmpty() ? List.<Row>of() : JdbiArchives.content(tx, found.getFirst()).receipts();
      if (rows.isEmpty()) {
        break;
      }
      long first = found.getFirst().lastSequence() - rows.size() + 1;
      if (first > next) {
        throw new IllegalStateException(
            "receipt %d of project %s is in no archive: run 'mandala ledger audit --full'"
                .formatted(next, projectId));
      }
      rows.stream()
          .skip(next - first)
          .limit(limit - receipts.size())
          .map(JdbiArchivedReceipts::parse)
          .forEach(receipts::add);
    }
    return receipts;
  }

  /** The rows of {@code charge} that an archive replaced. */
  public static List<ArchivedCharge> charges(Handle tx, ArchiveIndex archive) {
    return charges(parse(JdbiArchives.content(tx, archive)));
  }

  /** The rows of {@code charge} that belong to these receipts. */
  public static List<ArchivedCharge> charges(List<Receipt> receipts) {
    var charges = new ArrayList<ArchivedCharge>();
    for (var receipt : receipts) {
      for (var line : receipt.body().lines()) {
        charges.add(
            new ArchivedCharge(
                receipt.sequence(),
                receipt.body().window(),
                line.item().text(),
                line.quantity(),
                line.amount().value()));
      }
    }
    return charges;
  }

  /**
   * @throws IllegalArgumentException if a body is not a receipt's
   */
  public static List<Receipt> parse(ArchiveContent content) {
    return content.receipts().stream().map(JdbiArchivedReceipts::parse).toList();
  }

  private static Receipt parse(Row row) {
    var body = row.text("body");
    return new Receipt(
        ReceiptJson.parseBody(body),
        HexFormat.of().formatHex(Sha256.of(body.getBytes(StandardCharsets.UTF_8))),
        row.text("signature"),
        row.text("public_key"));
  }
}
