package network.mandala.cli.data;

import java.util.List;
import java.util.Objects;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.Table;
import network.mandala.cli.project.ProjectOption;
import network.mandala.tenant.api.view.RemovedVolume;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists removed volumes. */
@Command(
    name = "list",
    aliases = "ls",
    description = "Lists the removed volumes of a project, newest first.")
final class ListCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private ProjectOption project;

  @Override
  public void run() {
    var console = output.console();
    try (var at = target.open()) {
      var volumes = at.project(project.name()).volumes().list();
      console.answer(
          () -> volumes.isEmpty() ? "no removed data in project " + project.name() : table(volumes),
          volumes);
    }
  }

  private static String table(List<RemovedVolume> volumes) {
    var table = new Table("AGENT", "VOLUME", "CONTENT", "SIZE", "REMOVED", "KEPT UNTIL", "REQUEST");
    for (var volume : volumes) {
      table.row(
          volume.agent(),
          volume.name(),
          volume.content(),
          volume.size(),
          volume.removedAt(),
          Objects.requireNonNullElse(volume.keptUntil(), "purged"),
          volume.request());
    }
    return table.toString();
  }
}
