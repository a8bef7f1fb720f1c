package network.mandala.ledger.debit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.accounting.usage.Window;
import network.mandala.ledger.archive.ArchiveIndex;
import network.mandala.ledger.archive.ArchivedCharge;
import network.mandala.ledger.archive.DamagedArchive;
import network.mandala.ledger.archive.JdbiArchives;
import network.mandala.ledger.receipt.JdbiArchivedReceipts;
import org.jdbi.v3.core.Handle;

/** Finds what was charged for windows that arrive after their time was archived. */
final class JdbiArchivedCharges {
  private JdbiArchivedCharges() {}

  /** Adds the archived charges that the batch touches. Its accounts are locked. */
  static void addTo(
      Map<ChargeContext.Key, List<Window>> charged, Handle tx, List<DebitWindow> batch) {
    var byProject = batch.stream().collect(Collectors.groupingBy(DebitWindow::projectId));
    var oldest = batch.stream().map(DebitWindow::window).min(Window::compareTo).orElseThrow();
    var archives =
        JdbiArchives.find(
            tx,
            "project_id in (<projects>) and windows_until > :from",
            query ->
                query
                    .bindList("projects", List.copyOf(byProject.keySet()))
                    .bind("from", oldest.start().getEpochSecond()));
    for (var archive : archives) {
      var late =
          byProject.get(archive.projectId()).stream()
              .filter(debit -> archive.mayHaveCharges(debit.window().start(), debit.window().end()))
              .toList();
      if (late.isEmpty()) {
        continue;
      }
      for (var charge : read(tx, archive, late.getFirst())) {
        if (late.stream().anyMatch(debit -> debit.window().overlaps(charge.window()))) {
          charged
              .computeIfAbsent(
                  new ChargeContext.Key(archive.projectId(), MeterItem.parse(charge.item())),
                  _ -> new ArrayList<>())
              .add(charge.window());
        }
      }
      JdbiArchives.allowLateCharges(tx);
    }
  }

  /** A damaged archive costs this window, and does not stop the other projects' charges. */
  private static List<ArchivedCharge> read(Handle tx, ArchiveIndex archive, DebitWindow late) {
    try {
      return JdbiArchivedReceipts.charges(tx, archive);
    } catch (DamagedArchive | IllegalArgumentException e) {
      throw new Unchargeable(late, e.getMessage(), e);
    }
  }
}
