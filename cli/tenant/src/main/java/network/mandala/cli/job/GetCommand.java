package network.mandala.cli.job;

import java.util.List;
import network.mandala.cli.connection.TargetOption;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows one job. */
@Command(name = "get", description = "Shows the status of a job: its queue position or its usage.")
final class GetCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private JobReference reference;

  @Override
  public void run() {
    var console = output.console();
    try (var at = target.open()) {
      var jobs = at.project(reference.project()).jobs();
      var job = jobs.get(reference.name());
      console.answer(() -> JobText.table(List.of(job)), job);
    }
  }
}
