package network.mandala.cli.ledger;

import java.time.Duration;
import network.mandala.cli.connection.LedgerTargetOption;
import network.mandala.cli.connection.Target;
import network.mandala.cli.console.Table;
import network.mandala.cli.project.ProjectParameter;
import network.mandala.tenant.api.view.FundsView;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows what a project has. */
@Command(
    name = "show",
    description = "Shows a project's balance, spending rate and remaining time.")
final class ShowCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private LedgerTargetOption ledger;
  @Mixin private ProjectParameter project;

  @Override
  public void run() {
    var name = project.name();
    ledger.use(
        at -> {
          var funds = at.project(name).billing().balance();
          var shown = at instanceof Target.Remote ? funds.named(name) : funds;
          output.console().answer(() -> text(shown), shown);
        });
  }

  private static String text(FundsView funds) {
    return new Table("PROJECT", "BALANCE", "HELD", "PER HOUR", "LASTS", "PROJECT ID")
        .row(
            funds.project(),
            funds.balanceSatoshis() + " sat",
            funds.heldSatoshis() == 0 ? null : funds.heldSatoshis() + " sat",
            funds.burnSatoshisPerHour() == null ? null : funds.burnSatoshisPerHour() + " sat",
            funds.runwaySeconds() == null ? null : words(Duration.ofSeconds(funds.runwaySeconds())),
            funds.projectId())
        .toString();
  }

  private static String words(Duration runway) {
    if (runway.toDays() > 3) {
      return runway.toDays() + " days";
    }
    return runway.toHours() > 3 ? runway.toHours() + " hours" : runway.toMinutes() + " minutes";
  }
}
