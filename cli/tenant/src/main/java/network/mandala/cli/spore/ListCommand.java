package network.mandala.cli.spore;

import network.mandala.cli.connection.TargetOption;
import network.mandala.crds.spore.Spore;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows the Spores of a project. */
@Command(name = "list", aliases = "ls", description = "Lists the spores of a project.")
final class ListCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private SporeProject project;

  @Override
  public void run() {
    try (var at = target.open()) {
      var spores = at.list(project.name(at), Spore.class, one -> one.spores().list());
      output.console().answer(() -> SporeText.table(spores), spores);
    }
  }
}
