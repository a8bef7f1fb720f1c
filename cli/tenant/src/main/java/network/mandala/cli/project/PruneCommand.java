package network.mandala.cli.project;

import java.util.Map;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.ConfirmOption;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Makes room in a project's registry quota. */
@Command(
    name = "prune",
    description =
        "Deletes the project's models and spore bundles that no runner, spore or job names.")
final class PruneCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private ConfirmOption confirmation;
  @Mixin private TargetOption place;

  @Parameters(paramLabel = "NAME", description = "The project.")
  private String name;

  @Override
  public void run() {
    var console = output.console();
    try (var at = place.open()) {
      confirmation.require(
          "Delete all unused models and spore bundles of project %s? To use one later, you must push it again."
              .formatted(name));
      at.project(name).projects().prune();
      console.answer(
          () -> "the unused models and spore bundles of project %s are deleted".formatted(name),
          Map.of("pruned", name));
    }
  }
}
