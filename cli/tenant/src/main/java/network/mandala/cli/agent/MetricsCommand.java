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

/** Shows what an agent uses. */
@Command(
    name = "metrics",
    description =
        "Shows an agent's CPU, memory and requests. A dash is a figure that is not measured, or not yet. 'mandala costs' shows what it costs.")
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
    var table = new Table("TIME", "CPU", "MEMORY", "REQUESTS");
    for (var point : series.points()) {
      table.row(
          Instant.ofEpochSecond(point.epochSeconds()).toString(),
          point.cpuMillicores() == null ? null : point.cpuMillicores() + "m",
          point.memoryBytes() == null ? null : TransferProgress.size(point.memoryBytes()),
          Objects.toString(point.requests(), null));
    }
    return table.toString();
  }

  private static String text(AgentMetrics metrics) {

    return new Table("CPU", "MEMORY", "REQUESTS IN 1H", "MEASURED")
        .row(
            metrics.cpuMillicores() == null ? null : metrics.cpuMillicores() + "m",
            metrics.memoryBytes() == null ? null : TransferProgress.size(metrics.memoryBytes()),
            Objects.toString(metrics.requestsLastHour(), null),
            metrics.measuredAt())
        .toString();
  }
}
