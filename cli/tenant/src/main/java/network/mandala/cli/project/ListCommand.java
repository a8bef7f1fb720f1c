package network.mandala.cli.project;

import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.ListOption;
import network.mandala.cli.console.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows all Projects. */
@Command(name = "list", aliases = "ls", description = "Shows all projects.")
final class ListCommand implements Runnable {
  @Mixin private ListOption output;
  @Mixin private TargetOption place;

  @Override
  public void run() {

    try (var at = place.open()) {
      var projects = at.api().listProjects();
      output.answer(
          projects,
          ProjectText::table,
          Table.Column.of(
              "ID",
              projects,
              project -> project.getStatus() == null ? null : project.getStatus().projectId()));
    }
  }
}
