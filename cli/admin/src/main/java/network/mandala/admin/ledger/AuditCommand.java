package network.mandala.admin.ledger;

import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks all books against each other. */
@Command(
    name = "audit",
    description =
        "Audits the ledger of all projects: balances, entries, holds, receipts. Exit code 1 when something is wrong.")
public final class AuditCommand implements Callable<Integer> {
  @Mixin private OutputOption output;
  @Mixin private LedgerOption ledger;

  @Option(
      names = "--full",
      description = "Also check archives, and what earlier audits have checked.")
  private boolean full;

  @Override
  public Integer call() {
    var right = new AtomicBoolean();
    ledger.use(
        access -> {
          var keys = access.nodeKeys();
          var audit = full ? access.ledger().fullAudit(keys) : access.ledger().audit(keys);
          var view = AuditView.of(audit.run());
          output.console().answer(view::text, view);
          right.set(view.findings().isEmpty());
        });
    return right.get() ? ExitCode.OK : ExitCode.SOFTWARE;
  }
}
