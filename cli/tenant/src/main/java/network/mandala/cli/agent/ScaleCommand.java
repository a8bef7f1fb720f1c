package network.mandala.cli.agent;

import java.util.HashMap;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Changes {@code spec.scaling}. */
@Command(name = "scale", description = "Sets a fixed number of pods, or a range for autoscaling.")
final class ScaleCommand implements Runnable {
  @Spec private CommandSpec command;
  @Mixin private PricedChange change;

  @Option(
      names = "--replicas",
      paramLabel = "COUNT",
      description =
          "Fixed number of pods. Disables autoscaling and sleep until you set --min or --max.")
  private Integer replicas;

  @Option(
      names = "--min",
      paramLabel = "COUNT",
      description =
          "Minimum number of pods. Pushing a manifest resets it, unless 'agent set' has set it.")
  private Integer min;

  @Option(
      names = "--max",
      paramLabel = "COUNT",
      description =
          "Maximum number of pods. Pushing a manifest resets it, unless 'agent set' has set it.")
  private Integer max;

  @Override
  public void run() {
    if ((min == null && max == null) == (replicas == null)) {
      throw new ParameterException(
          command.commandLine(), "Give either --replicas, or a range with --min and --max");
    }

    var values = new HashMap<String, String>();
    values.put("scaling.replicas", Objects.toString(replicas, null));
    values.put("scaling.min", Objects.toString(min, null));
    values.put("scaling.max", Objects.toString(max, null));
    values.values().removeIf(Objects::isNull);
    Set<String> unset = replicas == null ? Set.of("scaling.replicas") : Set.of();
    change.run(
        (project, agent) -> project.settings().estimate(agent, values, unset, null, null),
        (project, agent) -> project.agents().scale(agent, replicas, min, max),
        "scaled");
  }
}
