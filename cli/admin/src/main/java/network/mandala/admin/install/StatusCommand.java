package network.mandala.admin.install;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import network.mandala.cli.connection.ClusterOption;
import network.mandala.cli.console.Table;
import network.mandala.cluster.Cluster;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.Checkout;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;

/** Shows whether everything runs, and what to do where something does not. */
@Command(
    name = "status",
    description =
        "Shows whether everything runs, and what to do if not. Exit code 1 when something does not.")
public final class StatusCommand implements Callable<Integer> {
  @Mixin private OutputOption output;
  @Mixin private ClusterOption cluster;

  @Override
  public Integer call() {
    var checkout = Checkout.find();
    var running = cluster.select(checkout).running();
    var parts = new ArrayList<>(look(running));
    if (running.isPresent() && !running.get().isGiven()) {
      new BackgroundInstall(checkout).part().ifPresent(parts::add);
    }
    output.console().answer(() -> table(parts), parts);
    return parts.stream().allMatch(StatusLine::healthy) ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  private static List<StatusLine> look(Optional<Cluster> running) {
    if (running.isEmpty()) {
      return List.of(StatusLine.unhealthy("cluster", "none runs here", "mandala up"));
    }
    return Installation.status(running.get());
  }

  public static String table(List<StatusLine> parts) {
    var table = new Table("PART", "HEALTHY", "STATE", "WHAT TO DO");
    for (StatusLine part : parts) {
      table.row(part.name(), part.healthy() ? "yes" : "no", part.state(), part.advice());
    }
    return table.toString();
  }
}
