package network.mandala.cli.spore;

import java.util.Map;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.ConfirmOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.follow.Polling;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Deletes a Spore. */
@Command(
    name = "delete",
    aliases = "rm",
    description = "Deletes a spore. Its bundles stay in the registry.")
final class DeleteCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private SporeReference reference;
  @Mixin private ConfirmOption confirmation;
  @Mixin private TimeoutOption timeout = new TimeoutOption("2m");

  @Override
  public void run() {
    var console = output.console();
    try (var at = target.open()) {
      var project = reference.project(at);
      confirmation.require(
          "Delete spore %s of project %s?".formatted(reference.name(), project.name()));
      project.spores().delete(reference.name());
      new Polling(console)
          .awaitGone(
              () -> project.spores().get(reference.name()),
              "it is being deleted",
              timeout.duration());
      console.answer(
          () -> "spore " + reference.name() + " is deleted", Map.of("deleted", reference.name()));
    }
  }
}
