package network.mandala.operator.job;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Project;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.tenant.ReadRequests;
import network.mandala.operator.image.JobOutputs;
import network.mandala.operator.reconcile.Labels;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies a job's output and receipts to the registry when a tenant asks for them. */
record JobExports(KubernetesClient client, JobSecrets secrets, JobOutputs outputs) {
  private static final Logger log = LoggerFactory.getLogger(JobExports.class);
  private static final String PATH =
      "/metadata/annotations/" + ResourceAnnotations.EXPORT.replace("/", "~1");
  private static final int PATCH_TEST_FAILED = 422;

  /** A failure is not retried soon: the tenant asks again. */
  void answer(InferenceJob job, Project project) {
    var request = Labels.annotation(job, ResourceAnnotations.EXPORT);
    int at = request.indexOf('@');
    if (request.isEmpty()
        || request.equals(ReadRequests.EXPORTED)
        || (at < 0 && !Observed.isFinished(Observed.statusOf(job)))) {
      return;
    }
    var results =
        at < 0 ? secrets.results(job) : secrets.partOfSession(job, request.substring(0, at));
    try {
      for (var result : results.entrySet()) {
        outputs.export(
            project.getMetadata().getName(),
            project.getMetadata().getUid(),
            job,
            result.getKey(),
            result.getValue());
      }
      markAnswered(job, request);
    } catch (IOException e) {
      log.warn("Cannot copy a job's result to the registry: {}", e.getMessage());
    }
  }

  /** The mark also tells the cleanup that the registry has something. A newer request stays. */
  private void markAnswered(InferenceJob job, String request) {
    var operations =
        List.of(
            Map.of("op", "test", "path", PATH, "value", request),
            Map.of("op", "replace", "path", PATH, "value", ReadRequests.EXPORTED));
    try {
      new FieldManager(Labels.FIELD_MANAGER)
          .patch(client.resource(job), Serialization.asJson(operations));
    } catch (KubernetesClientException e) {
      if (e.getCode() != PATCH_TEST_FAILED) {
        throw e;
      }
    }
  }
}
