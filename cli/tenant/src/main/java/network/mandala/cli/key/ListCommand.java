package network.mandala.cli.key;

import java.util.ArrayList;
import java.util.List;
import network.mandala.cli.connection.LedgerTargetOption;
import network.mandala.cli.console.RowsOption;
import network.mandala.cli.console.Table;
import network.mandala.tenant.api.view.KeyView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the keys of a project. */
@Command(
    name = "list",
    aliases = "ls",
    description = "Shows the keys of a project, with what was spent in this month (UTC).")
final class ListCommand implements Runnable {
  @Mixin private RowsOption rows;
  @Mixin private LedgerTargetOption ledger;

  @Option(
      names = {"-p", "--project"},
      required = true,
      paramLabel = "PROJECT",
      description = "Name or id of the project (default: $MANDALA_PROJECT).")
  private String project;

  @Override
  public void run() {
    ledger.use(
        at -> {
          var keys = at.project(project).credentials().keys();
          rows.answer(KeyView.class, keys, () -> table(keys));
        });
  }

  private static String table(List<KeyView> keys) {
    if (keys.isEmpty()) {
      return "no keys: 'mandala key create' makes one";
    }
    var table =
        new Table(
            "ID",
            "KEY",
            "NAME",
            "STATE",
            "CALLS",
            "SPENT",
            "BUDGET",
            "A MINUTE",
            "LAST CALL",
            "EXPIRES",
            "PAYS",
            "MADE BY",
            "ENDS WITH");
    for (var key : keys) {
      table.row(
          String.valueOf(key.id()),
          key.key(),
          key.name(),
          key.state(),
          String.valueOf(key.calls()),
          "%.3f sat".formatted(key.spentMsat() / 1000.0),
          budgets(key),
          key.requestsPerMinute() == null ? null : String.valueOf(key.requestsPerMinute()),
          key.lastCallAt(),
          key.expiresAt(),
          pays(key),
          key.createdBy(),
          key.parent());
    }
    return table.toString();
  }

  private static String pays(KeyView key) {
    return key.maxPriceSatoshis() == null
        ? "models"
        : "%s, up to %d sat a call"
            .formatted(key.agents() == null ? "any agent" : key.agents(), key.maxPriceSatoshis());
  }

  private static String budgets(KeyView key) {
    var budgets = new ArrayList<String>();
    if (key.budgetSatoshis() != null) {
      budgets.add(key.budgetSatoshis() + " sat");
    }
    if (key.dailyBudgetSatoshis() != null) {
      budgets.add(key.dailyBudgetSatoshis() + " sat a day");
    }
    return budgets.isEmpty() ? null : String.join(", ", budgets);
  }
}
