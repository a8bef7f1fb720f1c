package network.mandala.cli.job;

import java.util.List;
import java.util.Locale;
import network.mandala.cli.console.Table;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.job.JobPhase;
import network.mandala.crds.job.Tokens;
import network.mandala.tenant.api.view.JobOutput;
import network.mandala.terminal.Failure;

/** InferenceJobs, for a person. */
final class JobText {
  private JobText() {}

  static String table(List<InferenceJob> jobs, Table.Column... extra) {
    if (jobs.isEmpty()) {
      return "no jobs: mandala job submit --project PROJECT --model MODEL \"a prompt\"";
    }
    var table = new Table("JOB", "STATE", "AHEAD", "MODEL", "RUNNER", "TOKENS", "SATOSHIS", "WHY");
    for (var job : jobs) {
      var status = JobProgress.status(job);
      table.row(
          job.getMetadata().getName(),
          word(status.phase()),
          text(status.queuePosition()),
          job.getSpec().program() == null ? job.getSpec().model() : job.getSpec().program().image(),
          status.runner(),
          tokens(status.tokens()),
          text(status.costSatoshis()),
          JobProgress.why(job).lines().findFirst().orElse(""));
    }
    return table.with(extra).toString();
  }

  /** What a job that is done has used. */
  static String summary(InferenceJob job) {
    var status = JobProgress.status(job);
    var tokens = status.tokens();
    if (job.getSpec().program() != null) {
      return "done by Pod %s; the receipt: %s".formatted(status.runner(), receiptOf(job));
    }
    return "%s read, %s written by %s for %s sat; the receipt: %s"
        .formatted(
            tokens == null ? 0 : orZero(tokens.input()),
            tokens == null ? 0 : orZero(tokens.output()),
            status.runner(),
            orZero(status.costSatoshis()),
            receiptOf(job));
  }

  /** The command that prints it. */
  private static String receiptOf(InferenceJob job) {
    return "mandala job receipt %s --project %s"
        .formatted(
            job.getMetadata().getName(),
            job.getMetadata().getNamespace().replaceFirst("^mandala-project-", ""));
  }

  /** As the resource has it, in small letters: pending, timed out. */
  static String word(JobPhase phase) {
    return phase == null ? "new" : phase.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private static String tokens(Tokens tokens) {
    return tokens == null ? null : orZero(tokens.input()) + "+" + orZero(tokens.output());
  }

  private static String text(Object value) {
    return value == null ? null : value.toString();
  }

  private static long orZero(Long count) {
    return count == null ? 0 : count;
  }

  static String output(JobOutput output) {
    if (output.text() == null) {
      throw new Failure(
          "the output is large or binary: give --out FILE to 'mandala job output' to save it");
    }
    return output.text();
  }
}
