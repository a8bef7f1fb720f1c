package network.mandala.cli.job;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.follow.Polling;
import network.mandala.cli.project.ProjectOption;
import network.mandala.tenant.api.request.RequestedJob;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gives a prompt to the queue. */
@Command(
    name = "submit",
    description =
        "Submits a prompt to a model or a program, and prints the job's name, or its "
            + "output with --wait.")
final class SubmitCommand implements Runnable {
  /** What an InferenceJob, and a Secret, can hold. */
  private static final int LONGEST = 262_144;

  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private ProjectOption project;
  @Mixin private TimeoutOption timeout = new TimeoutOption("10m");

  @Parameters(
      paramLabel = "PROMPT",
      description = "The prompt; - reads it from the standard input.")
  private String prompt;

  @Option(names = "--model", paramLabel = "MODEL", description = "Model id.")
  private String model;

  @Mixin private ProgramOptions program;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the job (default: generated).")
  private String name;

  @Option(
      names = "--max-tokens",
      paramLabel = "N",
      description = "Maximum output tokens (default 256).")
  private Integer maxTokens;

  @Option(
      names = "--budget",
      paramLabel = "SATOSHIS",
      description = "Maximum cost (default: what --max-tokens costs).")
  private Long budget;

  @Option(
      names = "--priority",
      paramLabel = "N",
      description = "From -100 to 100: higher goes first (default 0).")
  private Integer priority;

  @Option(
      names = "--deadline",
      paramLabel = "DURATION",
      description = "Time limit, such as 90s, 5m or 2h.")
  private Duration deadline;

  @Option(
      names = "--private",
      description = "Keep the prompt in a Secret instead of the job's spec.")
  private boolean secret;

  @Option(names = "--wait", description = "Wait until it is done, and print the output.")
  private boolean wait;

  @Override
  public void run() {
    var console = output.console();
    if ((model == null) == (program.image() == null)) {
      throw new Failure("use either --model MODEL, or --image IMAGE");
    }
    var requested =
        new RequestedJob(
            model,
            program.requested(),
            prompt(),
            secret,
            maxTokens,
            budget,
            priority,
            deadline == null ? null : Instant.now().plus(deadline));
    try (var at = target.open()) {
      var jobs = at.project(project.name()).jobs();
      var job = jobs.submit(name, requested);
      if (!wait) {
        console.answer(() -> job.getMetadata().getName(), job);
        return;
      }
      var done =
          new Polling(console)
              .followResource(
                  () -> jobs.get(job.getMetadata().getName()),
                  JobProgress::done,
                  timeout.duration());
      console.progress(JobText.summary(done));
      var text = JobText.output(jobs.output(job.getMetadata().getName()));
      console.answer(() -> text, new JobOutput(done, text));
    }
  }

  /** A job with what it wrote, for programs. */
  private record JobOutput(Object job, String output) {}

  private String prompt() {
    var text = "-".equals(prompt) ? standardInput() : prompt;
    if (text.isEmpty() || text.length() > LONGEST) {
      throw new Failure(
          "a prompt has 1 to %d characters, and this one has %d".formatted(LONGEST, text.length()));
    }
    return text;
  }

  private static String standardInput() {
    try {
      // A character has up to four bytes; one byte more shows that there is too much.
      return new String(System.in.readNBytes(4 * LONGEST + 1), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new Failure("cannot read the standard input: " + e.getMessage(), e);
    }
  }
}
