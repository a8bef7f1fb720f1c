package network.mandala.cli.agent;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Sets {@code spec.suspend}. */
@Command(name = "suspend", description = "Stops an agent, and keeps its data and releases.")
final class SuspendCommand implements Runnable {
  @Mixin private ChangeOptions change;

  @Override
  public void run() {
    change.run((project, agent) -> project.agents().suspend(agent), "suspended");
  }
}
