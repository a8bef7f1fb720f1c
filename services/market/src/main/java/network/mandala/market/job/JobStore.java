package network.mandala.market.job;

import static java.net.HttpURLConnection.HTTP_CONFLICT;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static network.mandala.network.job.JobRefused.Reason.INVALID_JOB;

import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Namespaces;
import network.mandala.kubernetes.FieldManager;
import network.mandala.market.cluster.ClusterState;
import network.mandala.network.job.JobRefused;

/**
 * Reads and writes jobs and their Secrets at the API server. Names follow from the order, so every
 * write can be repeated. Thread-safe; calls may throw {@link KubernetesClientException}.
 */
record JobStore(KubernetesClient client, JobResources resources) {
  private static final FieldManager MARKET = new FieldManager("mandala-market");

  /**
   * Creates the prompt first, because a job without one is postponed for seconds. Returns the order
   * of the job that exists afterward, which may be an earlier one.
   */
  Order create(Order order, String prompt) throws JobRefused {
    var wanted = JobResources.prompt(order, prompt);
    var secret = createOrGet(client.resource(wanted));
    boolean isOurs =
        secret != null
            && Boolean.TRUE.equals(secret.getImmutable())
            && wanted.getData().equals(secret.getData());
    var job =
        isOurs
            ? createOrGet(
                client.resource(resources.job(order.withPrompt(secret.getMetadata().getUid()))))
            : job(order).get();
    var stored =
        Optional.ofNullable(job)
            .flatMap(resources::orderOf)
            .orElseThrow(() -> new JobRefused(INVALID_JOB, "This job ID is taken. Use another."));
    try {
      if (isOurs) {
        adopt(secret, job);
      }
    } catch (KubernetesClientException _) {
      // The job runs all the same, and collectPrompts tries again.
    }
    return stored;
  }

  private static <T> T createOrGet(Resource<T> resource) {
    try {
      return resource.create();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HTTP_CONFLICT) {
        throw e;
      }
      return resource.get();
    }
  }

  /** Makes the prompt go with its job. */
  private void adopt(Secret prompt, InferenceJob job) {
    var owner =
        new OwnerReferenceBuilder()
            .withApiVersion(job.getApiVersion())
            .withKind(job.getKind())
            .withName(job.getMetadata().getName())
            .withUid(job.getMetadata().getUid())
            .build();
    var labels = Collections.singletonMap(LabelKeys.PROMPT_WITHOUT_JOB, null);
    MARKET.merge(
        client.resource(prompt),
        Map.of("metadata", Map.of("ownerReferences", List.of(owner), "labels", labels)));
  }

  /** Hands each prompt that an interrupted {@link #create} left to its job, or deletes it. */
  void collectPrompts(String project, Instant createdBefore) {
    var namespace = Namespaces.ofProject(project);
    var prompts =
        client
            .secrets()
            .inNamespace(namespace)
            .withLabels(ClusterState.LABELS)
            .withLabel(LabelKeys.PROMPT_WITHOUT_JOB);
    for (var prompt : prompts.list().getItems()) {
      var name = prompt.getMetadata().getLabels().get(LabelKeys.PROMPT_WITHOUT_JOB);
      var job =
          name.isEmpty()
              ? null
              : client.resources(InferenceJob.class).inNamespace(namespace).withName(name).get();
      if (job != null) {
        adopt(prompt, job);
      } else if (Instant.parse(prompt.getMetadata().getCreationTimestamp())
          .isBefore(createdBefore)) {
        client.resource(prompt).delete();
      }
    }
  }

  /** A Secret that was deleted and made again has another UID. */
  boolean hasOriginalPrompt(Order order) {
    var secret = secret(order, order.promptName());
    return secret != null && secret.getMetadata().getUid().equals(order.promptUid());
  }

  /** The entries of a Secret in the order's namespace; empty if there is none. Not verified. */
  Map<String, byte[]> entries(Order order, String secretName) {
    var secret = secret(order, secretName);
    var entries = new HashMap<String, byte[]>();
    if (secret != null && secret.getData() != null) {
      secret.getData().forEach((key, data) -> entries.put(key, Base64.getDecoder().decode(data)));
    }
    return entries;
  }

  /** Returns false if the job is gone. */
  boolean cancel(Order order) {
    return patch(order, Map.of("spec", Map.of("cancel", true)));
  }

  void markPublished(Order order) {
    patch(
        order,
        Map.of("metadata", Map.of("annotations", Map.of(ResourceAnnotations.PUBLISHED, "true"))));
  }

  private boolean patch(Order order, Map<String, Object> patch) {
    try {
      MARKET.merge(job(order), patch);
      return true;
    } catch (KubernetesClientException e) {
      if (e.getCode() != HTTP_NOT_FOUND) {
        throw e;
      }
      return false;
    }
  }

  private Secret secret(Order order, String name) {
    return client.secrets().inNamespace(Namespaces.ofProject(order.project())).withName(name).get();
  }

  private Resource<InferenceJob> job(Order order) {
    return client
        .resources(InferenceJob.class)
        .inNamespace(Namespaces.ofProject(order.project()))
        .withName(order.jobName());
  }
}
