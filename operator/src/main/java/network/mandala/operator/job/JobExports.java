package network.mandala.operator.job;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.Map;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.project.Project;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.tenant.ReadRequests;
import network.mandala.operator.image.JobOutputs;
import network.mandala.operator.reconcile.Labels;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies a finished job's output and receipt to the registry when a tenant asks for them. */
record JobExports(KubernetesClient client, JobSecrets secrets, JobOutputs outputs) {
  private static final Logger log = LoggerFactory.getLogger(JobExports.class);

  /** Replaces the request, and tells the cleanup that the registry has something. */
  private static final String DONE = "done";

  /** A failure is not retried soon: the tenant asks again. */
  void answer(InferenceJob job, Project project) {
    var request = Labels.annotation(job, ReadRequests.EXPORT);
    if (request.isEmpty() || request.equals(DONE) || !Observed.isFinished(Observed.statusOf(job))) {
      return;
    }
    try {
      for (var result : secrets.results(job).entrySet()) {
        outputs.export(
            project.getMetadata().getName(),
            project.getMetadata().getUid(),
            job,
            result.getKey(),
            result.getValue());
      }
      new FieldManager(Labels.FIELD_MANAGER)
          .merge(
              client.resource(job),
              Map.of("metadata", Map.of("annotations", Map.of(ReadRequests.EXPORT, DONE))));
    } catch (IOException e) {
      log.warn("Cannot copy a job's result to the registry: {}", e.getMessage());
    }
  }
}
