package network.mandala.cli.agent;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.DurationConverter;
import network.mandala.cli.follow.Polling;
import network.mandala.cli.ledger.TimeConverter;
import network.mandala.tenant.api.request.LogFilter;
import network.mandala.tenant.api.view.LogPage;
import network.mandala.tenant.service.progress.Progress;
import network.mandala.terminal.Console;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Shows what an Agent's pods, or its builds, have written. */
@Command(
    name = "logs",
    description = "Shows the logs of an agent, including those of pods that have ended.")
final class LogsCommand implements Runnable {
  private static final Duration OUTAGE = Duration.ofMinutes(5);

  private final Set<String> told = new HashSet<>();

  @Spec private CommandSpec command;
  @Mixin private OutputOption output;
  @Mixin private TargetOption place;
  @Mixin private AgentReference reference;

  @Option(
      names = {"-f", "--follow"},
      description = "Stream new lines until Ctrl-C.")
  private boolean follow;

  @Option(names = "--build", description = "Show the log of its last build instead.")
  private boolean build;

  @Option(
      names = "--tail",
      paramLabel = "LINES",
      defaultValue = "100",
      description = "Number of recent lines to show (default ${DEFAULT-VALUE}).")
  private int tail;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      converter = SinceConverter.class,
      description = "All lines of the last 10m, 2h or 7d, or from a day or time (UTC) on.")
  private Instant since;

  @Option(
      names = "--before",
      paramLabel = "TIME",
      converter = SinceConverter.class,
      description = "Only lines before this time, written as for --since.")
  private Instant before;

  @Option(
      names = "--search",
      paramLabel = "TEXT",
      description = "Only lines with this text, in any case.")
  private String search;

  @Option(names = "--timestamps", description = "Begin each line with its time.")
  private boolean timestamps;

  @Override
  public void run() {
    if (follow && before != null) {
      throw new ParameterException(command.commandLine(), "Give either --follow or --before");
    }
    var console = output.console();
    try (var at = place.open()) {
      var logs = at.project(reference.project()).logs();
      var filter =
          new LogFilter(
              build,
              since == null || command.commandLine().getParseResult().hasMatchedOption("--tail")
                  ? tail
                  : -1,
              since,
              search,
              null,
              before);
      var page = logs.read(reference.name(), filter);
      print(page, console);
      if (page.lines().isEmpty() && page.notes().isEmpty() && !follow) {
        console.progress("agent %s has no such lines".formatted(reference.name()));
      }
      while (follow) {
        Polling.pause();
        var next = filter.after(page.cursor());
        page =
            new Polling(console)
                .follow(
                    () -> logs.read(reference.name(), next), _ -> new Progress.Arrived(), OUTAGE);
        print(page, console);
      }
    }
  }

  private void print(LogPage page, Console console) {
    page.notes().stream().filter(told::add).forEach(console::progress);
    for (var line : page.lines()) {
      console.line(
          () -> (timestamps ? line.at() + "  " : "") + line.pod() + "  " + line.line(),
          Map.of("pod", line.pod(), "line", line.line(), "at", line.at().toString()));
    }
  }

  /** Reads a time, or a duration before now. */
  static final class SinceConverter implements ITypeConverter<Instant> {
    @Override
    public Instant convert(String value) {
      return value.contains("-")
          ? new TimeConverter().convert(value)
          : Clock.systemUTC().instant().minus(new DurationConverter().convert(value));
    }
  }
}
