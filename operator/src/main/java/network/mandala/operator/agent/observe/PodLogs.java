package network.mandala.operator.agent.observe;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.dsl.ContainerResource;

/** Reads container logs with a short timeout, since a node may be unreachable. */
public final class PodLogs {

  private static final int TIMEOUT_MILLIS = 3000;

  private final KubernetesClient client;

  public PodLogs(KubernetesClient client) {
    // Shares the given client's connections.
    this.client =
        client
            .newClient(
                new RequestConfigBuilder()
                    .withRequestTimeout(TIMEOUT_MILLIS)
                    .withRequestRetryBackoffLimit(0)
                    .build())
            .adapt(KubernetesClient.class);
  }

  public ContainerResource of(Pod pod, String container) {
    return client
        .pods()
        .inNamespace(pod.getMetadata().getNamespace())
        .withName(pod.getMetadata().getName())
        .inContainer(container);
  }
}
