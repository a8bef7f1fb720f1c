package network.mandala.cli.ledger;

import java.time.Clock;
import network.mandala.cli.connection.LedgerTargetOption;
import network.mandala.cli.connection.Target;
import network.mandala.cli.console.RowsOption;
import network.mandala.tenant.api.view.StatementView;
import network.mandala.tenant.service.StatementViews;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows a month of one project, or of all. */
@Command(
    name = "statement",
    description = "Sums up a month of a project, or of the whole installation.")
final class StatementCommand implements Runnable {
  @Mixin private RowsOption rows;
  @Mixin private LedgerTargetOption ledger;

  @Parameters(
      arity = "0..1",
      paramLabel = "PROJECT",
      description = "The project's name or ID (default: all, with the provider's kubeconfig).")
  private String project;

  @Option(
      names = "--month",
      paramLabel = "MONTH",
      description = "Such as 2026-03, in UTC (default: this month).")
  private String month;

  @Override
  public void run() {
    ledger.use(
        at -> {
          var view =
              project == null
                  ? ofInstallation(at)
                  : at.project(project).statements().statement(month);
          rows.answer(
              StatementRow.class, StatementRow.of(view), () -> StatementText.of(view), view);
        });
  }

  private StatementView ofInstallation(Target at) {
    if (!(at instanceof Target.Cluster cluster)) {
      throw new Failure(
          "name a project: the statement of all projects needs the provider's kubeconfig");
    }
    var now = Clock.systemUTC().instant();
    var wanted = StatementViews.month(month, now);
    return cluster.installation().statement(wanted, now);
  }
}
