package network.mandala.cli.project;

import java.util.Map;
import java.util.Optional;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.ConfirmOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.follow.Polling;
import network.mandala.crds.project.Balance;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.terminal.OutputOption;
import network.mandala.text.ShellWords;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Deletes a Project with all that is in it, and waits until nothing is left. */
@Command(name = "delete", aliases = "rm", description = "Deletes a project with everything in it.")
final class DeleteCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private ConfirmOption confirmation;
  @Mixin private TargetOption place;
  @Mixin private TimeoutOption timeout = new TimeoutOption("3m");

  @Parameters(paramLabel = "NAME", description = "The project.")
  private String name;

  @Override
  public void run() {
    var console = output.console();
    try (var at = place.open()) {
      var projects = at.project(name).projects();
      var status = projects.get().getStatus();
      long balanceSatoshis =
          Optional.ofNullable(status).map(ProjectStatus::balance).map(Balance::satoshis).orElse(0L);
      if (balanceSatoshis > 0) {
        console.progress(
            "project %1$s has a balance of %2$d satoshis, which deleting it does not refund. Move it first with 'mandala project transfer %1$s OTHER', or give the provider the ID %3$s for a refund or transfer, also later"
                .formatted(ShellWords.quote(name), balanceSatoshis, status.projectId()));
      }
      confirmation.require(
          "Delete project %s at %s with everything in it? Its data cannot be restored."
              .formatted(name, at.url()));
      at.api().deleteProject(name);
      console.progress("deleting project " + name + " and everything in it");
      new Polling(console)
          .awaitGone(projects::get, "its resources are being deleted", timeout.duration());
      console.answer(
          () -> "project " + name + " is deleted",
          Map.of("deleted", name, "balanceSatoshis", balanceSatoshis));
    }
  }
}
