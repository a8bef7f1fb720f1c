package network.mandala.operator.agent.observe;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.agent.decide.release.AgentSecrets;
import network.mandala.operator.reconcile.Labels;

/** Drops what is never read from a cached pod, to save memory. */
final class CachedPods {
  private CachedPods() {}

  static void trim(Pod pod) {
    var spec = pod.getSpec();
    if (spec == null) {
      return;
    }
    PodSpec kept =
        new PodSpecBuilder()
            .withNodeName(spec.getNodeName())
            .withRuntimeClassName(spec.getRuntimeClassName())
            .withContainers(spec.getContainers().stream().map(CachedPods::trim).toList())
            .withInitContainers(spec.getInitContainers().stream().map(CachedPods::trim).toList())
            .build();
    if (Labels.COMPONENT_DATABASE.equals(Labels.label(pod, LabelKeys.COMPONENT))) {
      kept.setVolumes(spec.getVolumes());
    }
    pod.setSpec(kept);
  }

  private static Container trim(Container container) {
    var kept = new Container();
    kept.setName(container.getName());
    kept.setImage(container.getImage());
    kept.setResources(container.getResources());
    kept.setEnvFrom(container.getEnvFrom());
    kept.setEnv(container.getEnv().stream().filter(AgentSecrets::isReference).toList());
    return kept;
  }
}
