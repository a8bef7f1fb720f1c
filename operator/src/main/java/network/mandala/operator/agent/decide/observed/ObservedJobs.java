package network.mandala.operator.agent.decide.observed;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import java.util.Optional;
import network.mandala.crds.metadata.LabelKeys;

/** An agent's Jobs, with what explains their state. Builds, databases and Git all run Jobs. */
public interface ObservedJobs extends ObservedAgent {
  List<Job> jobs();

  List<Pod> pods();

  List<Secret> secrets();

  ObservedQuota quota();

  default Optional<Secret> secret(String name) {
    return secrets().stream().filter(it -> name.equals(it.getMetadata().getName())).findFirst();
  }

  default List<Pod> podsOf(String component) {
    return pods().stream()
        .filter(pod -> component.equals(pod.getMetadata().getLabels().get(LabelKeys.COMPONENT)))
        .toList();
  }
}
