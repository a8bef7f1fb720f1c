package network.mandala.cli.spore;

import network.mandala.cli.connection.TargetOption;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows how a Spore is. */
@Command(name = "status", description = "Shows the status of a spore, and how to fix a problem.")
final class StatusCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private SporeReference reference;

  @Override
  public void run() {
    var console = output.console();
    try (var at = target.open()) {
      var spore = reference.project(at).spores().get(reference.name());
      console.answer(() -> SporeText.status(spore), spore);
    }
  }
}
