package network.mandala.cli.agent;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import network.mandala.agent.application.ExportSchedule;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.DurationConverter;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.follow.Polling;
import network.mandala.cli.project.ProjectOption;
import network.mandala.crds.agent.Agent;
import network.mandala.tenant.service.progress.Progress;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.text.PlainText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Has the provider export an application to the tenant's bucket, again and again. */
@Command(
    name = "schedule-export",
    description =
        "Has the provider export an application to your bucket, now and at an interval. It stores the bucket's keys and the passphrase, which is asked for, or is $MANDALA_PASSPHRASE.")
final class ScheduleExportCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private ProjectOption project;
  @Mixin private BucketOption bucket;
  @Mixin private TimeoutOption timeout = new TimeoutOption("30m");

  @Parameters(paramLabel = "NAME", description = "Name of the agent.")
  private String name;

  @Option(
      names = "--every",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description = "Time between exports, in whole hours from 1h to 30d (default 24h).")
  private Duration every = Duration.ofDays(1);

  @Option(names = "--keep", paramLabel = "N", description = "Exports to keep (default 7).")
  private int keep = 7;

  @Option(names = "--off", description = "End the schedule. The bucket keeps its files.")
  private boolean off;

  @Override
  public void run() {
    if (off == bucket.isGiven()) {
      throw new Failure("name the bucket with --s3 FILE, or end the schedule with --off");
    }
    if (!every.equals(Duration.ofHours(every.toHours()))) {
      throw new Failure("--every takes whole hours, such as 1h, 6h or 7d");
    }
    var console = output.console();
    if (off) {
      try (var at = target.open()) {
        at.project(project.name()).exportSchedules().unschedule(name);
      }
      console.answer(() -> name + " has no scheduled exports any more", Map.of("agent", name));
    } else {
      schedule(console);
    }
  }

  private void schedule(Console console) {
    var variables = bucket.variables();
    var passphrase = Passphrase.ofProcess().choose();
    try (var at = target.open()) {
      var api = at.project(project.name());
      var set =
          api.exportSchedules().schedule(name, variables, passphrase, (int) every.toHours(), keep);
      var first = ExportSchedule.of(set).orElseThrow();
      var agent =
          new Polling(console)
              .follow(() -> api.agents().get(name), it -> progress(it, first), timeout.duration());
      var schedule = ExportSchedule.of(agent).orElseThrow();
      console.answer(
          () ->
              "%s is exported to %s every %dh; %s"
                  .formatted(
                      name,
                      schedule.url(),
                      schedule.everyHours(),
                      ExportSchedule.rests(agent)
                          ? "the schedule rests while it is stopped"
                          : "the newest export is from " + schedule.newest().orElseThrow()),
          Map.of("agent", name, "schedule", schedule));
    }
  }

  /** How the first export of a new schedule stands. */
  static Progress progress(Agent agent, ExportSchedule first) {
    var found = ExportSchedule.of(agent).filter(it -> it.id().equals(first.id()));
    if (found.isEmpty()) {
      return new Progress.Stuck("somebody else has changed the schedule meanwhile");
    }
    var schedule = found.get();
    if (schedule.failure() != null) {
      return new Progress.Stuck(
          "the first export failed: %s. The provider tries again, unless you end the schedule with --off"
              .formatted(PlainText.line(schedule.failure())));
    }
    if (ExportSchedule.rests(agent)
        || !Objects.equals(schedule.newestAtSeconds(), first.newestAtSeconds())) {
      return new Progress.Arrived();
    }
    return new Progress.Underway(
        schedule.equals(first) ? "waiting for the first export to begin" : "exporting");
  }
}
