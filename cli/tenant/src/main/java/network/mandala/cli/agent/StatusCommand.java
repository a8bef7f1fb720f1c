package network.mandala.cli.agent;

import network.mandala.cli.connection.TargetOption;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows how an Agent is. */
@Command(
    name = "status",
    description = "Shows the status of an agent, and how to fix a problem.",
    mixinStandardHelpOptions = true)
final class StatusCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption place;
  @Mixin private AgentReference reference;

  @Override
  public void run() {
    var console = output.console();
    try (var at = place.open()) {
      var agents = at.project(reference.project()).agents();
      var agent = agents.get(reference.name());

      console.answer(
          () -> AgentText.status(agent) + AgentText.pods(agents.pods(reference.name())), agent);
    }
  }
}
