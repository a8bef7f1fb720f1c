package network.mandala.cli.agent;

import java.util.List;
import java.util.Objects;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.Table;
import network.mandala.tenant.api.view.SettingView;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the fields that {@code agent set} takes. */
@Command(
    name = "settings",
    description = "Shows an agent's settings, and which of them were set with 'agent set'.")
final class SettingsCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private AgentReference reference;

  @Option(names = "--all", description = "Also list the fields without a value, and describe each.")
  private boolean all;

  @Override
  public void run() {
    try (var at = target.open()) {
      var settings =
          at.project(reference.project()).settings().list(reference.name()).stream()
              .filter(setting -> all || setting.value() != null)
              .toList();
      output.console().answer(() -> table(settings), settings);
    }
  }

  private String table(List<SettingView> settings) {
    var table =
        all ? new Table("PATH", "VALUE", "SET", "DESCRIPTION") : new Table("PATH", "VALUE", "SET");
    for (var setting : settings) {
      var value = Objects.requireNonNullElse(setting.value(), "");
      var set = setting.set() ? "yes" : "";
      if (all) {
        table.row(setting.path(), value, set, setting.description());
      } else {
        table.row(setting.path(), value, set);
      }
    }
    return table.toString();
  }
}
