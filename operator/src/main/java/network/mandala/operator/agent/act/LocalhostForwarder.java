package network.mandala.operator.agent.act;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import network.mandala.http.Json;
import network.mandala.operator.agent.decide.plan.StartingPods;
import network.mandala.operator.reconcile.RestrictedSecurityContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reaches programs that listen on localhost, by an ephemeral container. That ends unless the
 * program opens its port on the loopback address alone.
 */
record LocalhostForwarder(KubernetesClient client) {
  private static final Logger log = LoggerFactory.getLogger(LocalhostForwarder.class);

  void attach(Pod pod, int port, String image) {
    var container =
        new ContainerBuilder()
            .withName(StartingPods.FORWARDER)
            .withImage(image)
            .withArgs("forward", pod.getStatus().getPodIP(), String.valueOf(port))
            .withEnv(
                new EnvVar("JAVA_TOOL_OPTIONS", "-Xmx48m -XX:TieredStopAtLevel=1", null),
                new EnvVar("NVIDIA_VISIBLE_DEVICES", "void", null))
            .withSecurityContext(
                RestrictedSecurityContext.container().withReadOnlyRootFilesystem(true).build())
            .build();
    try {
      client
          .pods()
          .resource(pod)
          .subresource("ephemeralcontainers")
          .patch(
              PatchContext.of(PatchType.STRATEGIC_MERGE),
              Json.text(Map.of("spec", Map.of("ephemeralContainers", List.of(container)))));
    } catch (KubernetesClientException e) {
      // Some clusters forbid ephemeral containers. The diagnosis then names the address.
      log.info("No forwarder for pod {}: status {}", pod.getMetadata().getName(), e.getCode());
    }
  }
}
