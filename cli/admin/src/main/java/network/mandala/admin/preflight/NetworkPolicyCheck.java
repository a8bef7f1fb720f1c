package network.mandala.admin.preflight;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Runs the chart's test of NetworkPolicies in a temporary namespace, before it is installed. */
public record NetworkPolicyCheck(KubernetesClient client) {
  /** The template to render. */
  public static final String TEMPLATE = "templates/tests/network.yaml";

  private static final String CHECK = "network policies";

  /** The Jobs have a shorter deadline of their own. */
  private static final int TIMEOUT_MINUTES = 6;

  public CheckResult run(String manifests) {
    var namespace =
        client
            .resource(
                new NamespaceBuilder()
                    .withNewMetadata()
                    .withGenerateName("mandala-preflight-")
                    .endMetadata()
                    .build())
            .create();
    try {
      for (var object : inHookOrder(manifests)) {
        object.getMetadata().setNamespace(namespace.getMetadata().getName());
        if (client.resource(object).create() instanceof Job job && !succeeds(job)) {
          return failure(job);
        }
      }
      return CheckResult.ok(CHECK, "enforced for ingress and egress");
    } finally {
      client.resource(namespace).delete();
    }
  }

  private List<HasMetadata> inHookOrder(String manifests) {
    return client.resourceList(manifests).items().stream()
        .sorted(
            Comparator.comparing(
                object -> object.getMetadata().getAnnotations().get("helm.sh/hook-weight")))
        .toList();
  }

  private boolean succeeds(Job job) {
    var ended =
        client
            .resource(job)
            .waitUntilCondition(
                now -> has(now, "Complete") || has(now, "Failed"),
                TIMEOUT_MINUTES,
                TimeUnit.MINUTES);
    return has(ended, "Complete");
  }

  private CheckResult failure(Job job) {
    var name = job.getMetadata().getName();
    var said =
        client
            .pods()
            .inNamespace(job.getMetadata().getNamespace())
            .withLabel("job-name", name)
            .list()
            .getItems()
            .stream()
            .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
            .map(container -> container.getState().getTerminated())
            .filter(end -> end != null && end.getMessage() != null)
            .map(end -> end.getMessage().strip().replace("\n", "; "))
            .collect(Collectors.joining(" "));
    return CheckResult.failed(
        CHECK,
        said.isEmpty()
            ? "the test's pods did not start: check that nodes can pull images.node"
            : said);
  }

  private static boolean has(Job job, String condition) {
    return job != null
        && job.getStatus() != null
        && job.getStatus().getConditions().stream()
            .anyMatch(
                found -> found.getType().equals(condition) && found.getStatus().equals("True"));
  }
}
