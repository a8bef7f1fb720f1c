package network.mandala.cli.agent;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.Table;
import network.mandala.tenant.api.view.AgentMetrics;
import network.mandala.tenant.api.view.AgentSeries;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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

  @Option(
      names = "--last",
      paramLabel = "DURATION",
      description = "Show the last 15m, 1h, 6h, 1d or 7d at 60 points in time.")
  private Duration last;

  @Override
  public void run() {
    try (var at = target.open()) {
      if (last != null) {
        var series =
            at.project(reference.project())
                .history()
                .series(reference.name(), Math.clamp(last.toMinutes(), 1, Integer.MAX_VALUE));
        output.console().answer(() -> text(series), series);
        return;
      }
      var metrics = at.project(reference.project()).agents().metrics(reference.name());
      output.console().answer(() -> text(metrics), metrics);
    }
  }

  private static String text(AgentSeries series) {
    var table = new Table("TIME", "CPU", "MEMORY", "REQUESTS", "ESTIMATED SAT/H");
    for (var point : series.points()) {
      table.row(
          Instant.ofEpochSecond(point.epochSeconds()).toString(),
          point.cpuMillicores() == null ? null : point.cpuMillicores() + "m",
          point.memoryBytes() == null ? null : TransferProgress.size(point.memoryBytes()),
          Objects.toString(point.requests(), null),
          point.millisatoshisPerHour() == null
              ? null
              : Long.toString(Math.ceilDiv(point.millisatoshisPerHour(), 1000)));
    }
    return table.toString();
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
