package network.mandala.cli.agent;

import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Undoes both ways to stop an Agent. */
@Command(name = "resume", description = "Starts an agent that is suspended or scaled to zero.")
final class ResumeCommand implements Runnable {
  @Mixin private PricedChange change;

  @Override
  public void run() {
    change.run(
        (project, agent) -> project.settings().estimate(agent, Map.of(), Set.of(), null, true),
        (project, agent) -> project.agents().resume(agent),
        "resumed");
  }
}
