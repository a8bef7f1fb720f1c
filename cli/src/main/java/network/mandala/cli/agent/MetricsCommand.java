package network.mandala.cli.agent;

import java.util.Objects;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.OutputOption;
import network.mandala.cli.console.Table;
import network.mandala.tenant.api.view.AgentMetrics;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows what an agent uses and costs. */
@Command(
    name = "metrics",
    description =
        "Shows an agent's CPU, memory, requests and estimated cost. A dash is a figure that is not measured, or not yet.",
    mixinStandardHelpOptions = true)
final class MetricsCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private AgentReference reference;

  @Override
  public void run() {
    try (var at = target.open()) {
      var metrics = at.project(reference.project()).agents().metrics(reference.name());
      output.console().answer(() -> text(metrics), metrics);
    }
  }

  private static String text(AgentMetrics metrics) {
    var cost = metrics.estimate();
    return new Table("CPU", "MEMORY", "REQUESTS IN 1H", "ESTIMATED SAT/H", "MEASURED")
        .row(
            metrics.cpuMillicores() == null ? null : metrics.cpuMillicores() + "m",
            metrics.memoryBytes() == null ? null : TransferProgress.size(metrics.memoryBytes()),
            Objects.toString(metrics.requestsLastHour(), null),
            cost == null ? null : cost.satoshisPerHourMin() + " to " + cost.satoshisPerHourMax(),
            metrics.measuredAt())
        .toString();
  }
}
