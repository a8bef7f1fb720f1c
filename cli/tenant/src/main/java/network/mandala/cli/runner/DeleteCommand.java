package network.mandala.cli.runner;

import java.util.Map;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.ConfirmOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.follow.Polling;
import network.mandala.cli.project.ProjectOption;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Deletes a Runner and waits until nothing of it is left. */
@Command(
    name = "delete",
    aliases = "rm",
    description = "Deletes a runner with its pods. The model's file stays in the registry.")
final class DeleteCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private ConfirmOption confirmation;
  @Mixin private TargetOption target;
  @Mixin private TimeoutOption timeout = new TimeoutOption("2m");

  @Parameters(paramLabel = "NAME", description = "Name of the runner.")
  private String name;

  @Mixin private ProjectOption project;

  @Override
  public void run() {
    var console = output.console();
    try (var at = target.open()) {
      confirmation.require("Delete runner %s of project %s?".formatted(name, project.name()));
      var runners = at.project(project.name()).runners();
      runners.delete(name);
      new Polling(console)
          .awaitGone(() -> runners.get(name), "its pods are terminating", timeout.duration());
      console.answer(() -> "runner " + name + " is deleted", Map.of("deleted", name));
    }
  }
}
