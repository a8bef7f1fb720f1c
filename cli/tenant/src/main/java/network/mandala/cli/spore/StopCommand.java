package network.mandala.cli.spore;

import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Takes the path away and ends all instances; the Spore stays, and can be run again. */
@Command(
    name = "stop",
    description = "Stops a spore: no path, no instances. 'run' or 'promote' starts it again.")
final class StopCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private SporeReference reference;
  @Mixin private TimeoutOption timeout = new TimeoutOption("2m");

  @Override
  public void run() {
    var console = output.console();
    try (var at = target.open()) {
      var spores = reference.project(at).spores();
      var stopped =
          new SporeWaiter(spores, console).await(spores.stop(reference.name()), timeout.duration());
      console.answer(() -> "spore " + reference.name() + " is stopped", stopped);
    }
  }
}
