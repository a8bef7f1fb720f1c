package network.mandala.cli.agent;

import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Changes {@code spec.resources}. */
@Command(name = "resize", description = "Sets the memory of each pod, without a push.")
final class ResizeCommand implements Runnable {
  @Mixin private PricedChange change;

  @Option(
      names = "--memory",
      required = true,
      paramLabel = "SIZE",
      description = "What each pod reserves and may use, such as 512Mi or 2Gi.")
  private String memory;

  @Override
  public void run() {
    var values = Map.of("resources.memory", memory, "resources.memoryLimit", memory);
    change.run(
        (project, agent) -> project.settings().estimate(agent, values, Set.of(), null, null),
        (project, agent) -> project.agents().resize(agent, memory),
        "resized");
  }
}
