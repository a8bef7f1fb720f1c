package network.mandala.cli.data;

import java.util.Set;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.ConfirmOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.project.ProjectOption;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes removed volumes before their time. */
@Command(
    name = "purge",
    description = "Deletes an agent's removed volumes for good, and frees their quota.")
final class PurgeCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private ProjectOption project;
  @Mixin private ConfirmOption confirmation;
  @Mixin private TimeoutOption timeout = new TimeoutOption("5m");

  @Parameters(paramLabel = "AGENT", description = "Name of the agent, which may be deleted.")
  private String agent;

  @Option(
      names = "--volume",
      paramLabel = "NAME",
      description = "From 'mandala data list'; may be repeated (default: all removed ones).")
  private Set<String> volumes = Set.of();

  @Override
  public void run() {
    var console = output.console();
    confirmation.requireExplicit(
        "%s of agent %s for good"
            .formatted(volumes.isEmpty() ? "all removed data" : String.join(", ", volumes), agent));
    try (var at = target.open()) {
      var data = new ProjectData(at.project(project.name()).volumes(), console);
      var purged = data.operations().purge(agent, volumes);
      data.awaitUnlisted(
          purged, "deleting the volumes that no pod or Runner uses", timeout.duration());
      console.answer(() -> "deleted " + ProjectData.names(purged), purged);
    }
  }
}
