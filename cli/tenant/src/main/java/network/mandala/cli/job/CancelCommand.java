package network.mandala.cli.job;

import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.follow.Polling;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Ends a job. */
@Command(name = "cancel", description = "Cancels a queued or running job. Usage so far is charged.")
final class CancelCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private JobReference reference;
  @Mixin private TimeoutOption timeout = new TimeoutOption("1m");

  @Override
  public void run() {
    var console = output.console();
    try (var at = target.open()) {
      var jobs = at.project(reference.project()).jobs();
      jobs.cancel(reference.name());
      var job =
          new Polling(console)
              .followResource(
                  () -> jobs.get(reference.name()), JobProgress::ended, timeout.duration());
      console.answer(
          () ->
              "the job %s is %s".formatted(reference.name(), JobText.word(job.getStatus().phase())),
          job);
    }
  }
}
