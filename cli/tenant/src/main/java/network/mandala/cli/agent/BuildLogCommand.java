package network.mandala.cli.agent;

import java.util.Map;
import network.mandala.cli.connection.TargetOption;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows what a build wrote: the one that runs, else the last one. */
@Command(
    name = "build-log",
    description = "Shows the log of an agent's running or most recent build.")
final class BuildLogCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption place;
  @Mixin private AgentReference reference;

  @Override
  public void run() {
    var console = output.console();
    try (var at = place.open()) {
      var log = at.project(reference.project()).logs().build(reference.name());
      console.answer(log::stripTrailing, Map.of("log", log));
    }
  }
}
