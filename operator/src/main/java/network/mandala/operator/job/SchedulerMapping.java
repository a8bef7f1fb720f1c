package network.mandala.operator.job;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Objects;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.job.InferenceJobReason;
import network.mandala.inference.client.CompletionRequest;
import network.mandala.operator.reconcile.Problem;
import network.mandala.scheduler.job.Cause;
import network.mandala.scheduler.job.Hardware;
import network.mandala.scheduler.job.JobRequirements;
import network.mandala.scheduler.job.Progress;
import network.mandala.scheduler.job.QueuedJob;

/** Translates between custom resources and the scheduler's values. Pure. */
final class SchedulerMapping {

  private SchedulerMapping() {}

  static Problem problem(Cause cause) {
    return new Problem(reason(cause), cause.message());
  }

  static InferenceJobReason reason(Cause cause) {
    return InferenceJobReason.valueOf(cause.reason().name());
  }

  static ResourceID id(QueuedJob job) {
    return new ResourceID(job.name(), job.requirements().namespace());
  }

  static QueuedJob queued(InferenceJob job, JobProject.Open project) {
    var metadata = job.getMetadata();
    int priority = job.getSpec().priority();
    return new QueuedJob(
        metadata.getUid(),
        metadata.getName(),
        metadata.getGeneration(),
        project.id(),
        QueuedJob.weight(project.satoshisPerHour(), priority),
        QueuedJob.rank(Instant.parse(metadata.getCreationTimestamp()), priority),
        requirements(job));
  }

  static JobRequirements requirements(InferenceJob job) {
    var spec = job.getSpec();
    var needs = spec.requirements();
    return new JobRequirements(
        job.getMetadata().getNamespace(),
        spec.model(),
        Objects.toString(spec.runner(), ""),
        spec.jobType().name(),
        new Hardware(
            Objects.toString(needs.gpuVendor(), ""),
            Objects.requireNonNullElse(needs.minVramGb(), 0.0),
            Objects.requireNonNullElse(needs.minRamGb(), 0.0)),
        spec.maxTokens(),
        Objects.toString(spec.input().text(), "").getBytes(StandardCharsets.UTF_8).length);
  }

  /** A session resumes with its stored output appended to the prompt. */
  static CompletionRequest request(InferenceJob job, String prompt, Progress progress) {
    var spec = job.getSpec();
    var sampling = spec.parameters();
    return new CompletionRequest(
        job.getMetadata().getUid(),
        spec.model(),
        prompt + progress.output(),
        (int) Math.max(1, spec.maxTokens() - progress.outputTokens()),
        sampling.temperature(),
        sampling.topP(),
        sampling.topK(),
        sampling.seed(),
        sampling.stop());
  }
}
