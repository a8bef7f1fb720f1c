package network.mandala.admin.server;

import static network.mandala.admin.install.StatusCommand.table;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import network.mandala.admin.install.Installation;
import network.mandala.admin.install.StatusLine;
import network.mandala.cli.console.Failure;
import network.mandala.cli.console.OutputOption;
import network.mandala.cluster.Cluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;

/** Shows whether the server runs, and what to do where it does not. */
@Command(
    name = "status",
    description = "Shows whether the server runs and has its certificates. Exit code 1 if not.",
    mixinStandardHelpOptions = true)
final class StatusCommand implements Callable<Integer> {
  @Mixin private OutputOption output;

  @Override
  public Integer call() {
    var console = output.console();
    var server = new Server(console);
    if (server.findSettings().isEmpty()) {
      throw new Failure("this machine is no server: mandala server up makes it one");
    }
    var parts =
        server
            .findCluster()
            .filter(cluster -> cluster.status().running())
            .map(StatusCommand::look)
            .orElse(
                List.of(
                    StatusLine.unhealthy(
                        "cluster",
                        "does not run",
                        "journalctl --unit mandala; mandala server up")));
    console.answer(() -> table(parts), parts);
    return parts.stream().allMatch(StatusLine::healthy) ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  private static List<StatusLine> look(Cluster cluster) {
    var parts = new ArrayList<>(Installation.status(cluster));
    parts.replaceAll(
        part ->
            part.healthy()
                ? part
                : StatusLine.unhealthy(
                    part.name(),
                    part.state(),
                    part.advice().replace("mandala up", "mandala server up")));
    try (var client = Installation.client(cluster)) {
      parts.add(new Certificates(client, InstantSource.system()).status());
    }
    return parts;
  }
}
