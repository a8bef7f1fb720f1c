package network.mandala.cli.data;

import java.util.Objects;
import java.util.Set;
import network.mandala.cli.agent.AgentState;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.project.ProjectOption;
import network.mandala.tenant.api.view.RemovedVolume;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Brings removed volumes back. */
@Command(
    name = "restore",
    description =
        "Gives an agent its removed volume, databases and backups back. What they replace is kept as removed data.")
final class RestoreCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private ProjectOption project;
  @Mixin private TimeoutOption timeout = new TimeoutOption("5m");

  @Parameters(paramLabel = "AGENT", description = "Name of the agent, which may be deleted.")
  private String agent;

  @Option(
      names = "--volume",
      paramLabel = "NAME",
      description = "From 'mandala data list'; may be repeated (default: those removed last).")
  private Set<String> volumes = Set.of();

  @Override
  public void run() {
    var console = output.console();
    try (var at = target.open()) {
      var data = new ProjectData(at.project(project.name()).volumes(), console);
      var restored = data.operations().restore(agent, volumes);
      var names = ProjectData.names(restored);
      var state = new AgentState(at, project.name(), agent, console);
      if (!state.isWanted()) {
        var deadline =
            restored.stream()
                .map(RemovedVolume::keptUntil)
                .filter(Objects::nonNull)
                .sorted()
                .findFirst()
                .map(time -> "; without an agent, the data is deleted at " + time)
                .orElse("");
        console.answer(
            () ->
                "agent %s gets %s when it is pushed or resumed%s".formatted(agent, names, deadline),
            restored);
        return;
      }
      data.awaitUnlisted(restored, "attaching " + names, timeout.duration());
      state.awaitRollout(timeout.duration());
      console.answer(() -> "agent %s has %s again".formatted(agent, names), restored);
    }
  }
}
