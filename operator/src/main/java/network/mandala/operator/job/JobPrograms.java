package network.mandala.operator.job;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Namespaces;
import network.mandala.operator.image.JobOutputs;
import network.mandala.operator.jobpod.Kueue;
import network.mandala.operator.jobpod.ProgramJob;
import network.mandala.operator.jobpod.ProgramOutput;
import network.mandala.operator.jobpod.ProgramSettings;
import network.mandala.operator.jobpod.ProgramState;
import network.mandala.operator.reconcile.Children;
import network.mandala.operator.reconcile.Labels;
import network.mandala.scheduler.job.Cause.Reason;
import network.mandala.scheduler.job.NotAdmitted;
import network.mandala.webhook.rule.ImageRules;
import network.mandala.webhook.rule.Violation;

/** Starts program jobs, fetches their output and cleans up after them. */
final class JobPrograms {

  /** Label changes trigger no reconcile. */
  private static final Duration LABEL_POLL_INTERVAL = Duration.ofSeconds(5);

  private final Children children;
  private final Kueue kueue;
  private final JobSecrets secrets;
  private final ProgramSettings settings;
  private final ProgramOutput output;
  private final JobOutputs outputs;

  /** A program's output: either {@code text} or a registry {@code artifact}; the other is null. */
  record Written(String sha256, String text, String artifact) {

    /** Keeps the output out of logs. */
    @Override
    public String toString() {
      return "Written[" + sha256 + "]";
    }
  }

  JobPrograms(
      Children children,
      Kueue kueue,
      JobSecrets secrets,
      ProgramSettings settings,
      ProgramOutput output,
      JobOutputs outputs) {
    this.children = children;
    this.kueue = kueue;
    this.secrets = secrets;
    this.settings = settings;
    this.output = output;
    this.outputs = outputs;
  }

  /**
   * @throws NotAdmitted if the prompt's Secret or Kueue is missing, or the image is another
   *     project's
   */
  void start(InferenceJob job, JobProject.Open project, Context<InferenceJob> context)
      throws NotAdmitted {
    var rejection =
        new ImageRules(settings.registryHost(), project.name())
            .check(job.getSpec().program())
            .map(Violation::text)
            .or(() -> kueue.objectionTo(job));
    if (rejection.isPresent()) {
      throw new NotAdmitted(Reason.INVALID_SPEC.because(rejection.get()), LABEL_POLL_INTERVAL);
    }
    var input = secrets.inputOf(job);
    children.apply(
        job,
        context,
        List.of(ProgramJob.desired(job, input, project.runtimeClassName(), settings)),
        Set.of());
  }

  /** Deletes the Job and its pod. */
  void remove(InferenceJob job, Context<InferenceJob> context) {
    children.apply(job, context, List.of(), Set.of(Job.class));
  }

  /** Returns short text directly, and pushes anything else to the registry. */
  Written fetch(InferenceJob job, ProgramState.Ended program, JobProject.Open project)
      throws IOException, ProgramOutput.Missing {
    var answer = output.read(program);
    if (answer.text() != null) {
      return new Written(answer.sha256(), answer.text(), null);
    }
    var artifact =
        outputs.store(
            project.name(),
            project.uid(),
            job.getMetadata().getName(),
            answer.sha256(),
            answer.size(),
            () -> again(program));
    return new Written(answer.sha256(), null, artifact);
  }

  private InputStream again(ProgramState.Ended program) {
    try {
      return output.open(program);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (ProgramOutput.Missing e) {
      throw new UncheckedIOException(new IOException(e));
    }
  }

  /** Deletes the job's output from the registry. Returns false if that must wait. */
  boolean forget(InferenceJob job) {
    var status = Observed.statusOf(job);
    if ((status.output() != null && status.output().artifact() != null)
        || !Labels.annotation(job, ResourceAnnotations.EXPORT).isEmpty()) {
      return Namespaces.projectOf(job.getMetadata().getNamespace())
          .map(project -> outputs.delete(project, job.getMetadata().getName()))
          .orElse(true);
    }
    return true;
  }
}
