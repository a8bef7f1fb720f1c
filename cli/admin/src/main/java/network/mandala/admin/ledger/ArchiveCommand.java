package network.mandala.admin.ledger;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mandala.ledger.archiver.Archiver;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Does now what billing does every day. */
@Command(
    name = "archive",
    description =
        "Moves old receipts, entries and calls into signed archives, as billing does every"
            + " day. Older versions of Mandala cannot read archives.")
public final class ArchiveCommand implements Callable<Integer> {
  @Spec private CommandSpec command;
  @Mixin private OutputOption output;
  @Mixin private LedgerOption ledger;

  @Option(
      names = "--keep-days",
      paramLabel = "DAYS",
      defaultValue = "7",
      description = "How many days stay live, from 3 to 3650 (default ${DEFAULT-VALUE}).")
  private int keepDays;

  /**
   * What was moved.
   *
   * @param totalBytes of all archives, also earlier ones
   */
  record View(
      String before,
      long archives,
      long receipts,
      long entries,
      long calls,
      long totalBytes,
      List<AuditView.Finding> findings) {
    String text() {
      return "archived %d receipts, %d entries and %d calls from before %s; all archives take %d bytes"
              .formatted(receipts, entries, calls, before, totalBytes)
          + (findings.isEmpty()
              ? ""
              : "\n"
                  + AuditView.table(findings)
                  + "\nthese projects stay live until they are right");
    }
  }

  @Override
  public Integer call() {
    if (keepDays < Archiver.LEAST_KEPT.toDays() || keepDays > Archiver.MOST_KEPT.toDays()) {
      throw new ParameterException(command.commandLine(), "--keep-days must be from 3 to 3650");
    }
    var before = Archiver.cutoff(Clock.systemUTC().instant(), Duration.ofDays(keepDays));
    var right = new AtomicBoolean();
    ledger.use(
        access -> {
          var archiver = access.ledger().archiver(access.nodeKey(), access.nodeKeys());
          var result = archiver.archive(before);
          var view =
              new View(
                  before.toString(),
                  result.archives(),
                  result.receipts(),
                  result.entries(),
                  result.calls(),
                  archiver.archivedBytes(),
                  AuditView.findings(result.findings()));
          output.console().answer(view::text, view);
          right.set(result.findings().isEmpty());
        });
    return right.get() ? ExitCode.OK : ExitCode.SOFTWARE;
  }
}
