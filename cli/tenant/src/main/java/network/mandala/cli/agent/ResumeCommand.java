package network.mandala.cli.agent;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Undoes both ways to stop an Agent. */
@Command(
    name = "resume",
    description = "Starts an agent that is suspended or scaled to zero.",
    mixinStandardHelpOptions = true)
final class ResumeCommand implements Runnable {
  @Mixin private ChangeOptions change;

  @Override
  public void run() {
    change.run((project, agent) -> project.agents().resume(agent), "resumed");
  }
}
