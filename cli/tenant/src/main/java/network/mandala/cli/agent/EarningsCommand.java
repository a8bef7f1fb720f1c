package network.mandala.cli.agent;

import network.mandala.cli.connection.LedgerTargetOption;
import network.mandala.cli.console.Table;
import network.mandala.cli.ledger.CostsText;
import network.mandala.tenant.api.view.EarningsView;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows earned against spent. */
@Command(
    name = "earnings",
    description =
        "Shows what an agent has earned by paid calls, beside what it has cost in the same days.")
final class EarningsCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private LedgerTargetOption target;
  @Mixin private AgentReference reference;

  @Option(
      names = "--days",
      paramLabel = "COUNT",
      description = "The last days in UTC, including today: 1 to 400 (default 30).")
  private Integer days;

  @Override
  public void run() {
    target.use(
        at -> {
          var earnings = at.project(reference.project()).calls().earnings(reference.name(), days);
          output.console().answer(() -> text(earnings), earnings);
        });
  }

  private static String text(EarningsView earnings) {
    var spent = earnings.spentSatoshis();
    return new Table("SINCE", "PAID CALLS", "EARNED", "COST", "EARNED LESS COST")
            .row(
                earnings.since(),
                String.valueOf(earnings.calls()),
                earnings.earnedSatoshis() + " sat",
                spent == null ? null : spent + " sat",
                spent == null ? null : (earnings.earnedSatoshis() - spent) + " sat")
        + CostsText.unitemizedNote(earnings.unitemizedSatoshis());
  }
}
