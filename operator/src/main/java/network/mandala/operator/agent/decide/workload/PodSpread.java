package network.mandala.operator.agent.decide.workload;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import java.util.Map;

/** Asks the scheduler to keep the pods of one template apart. It never keeps one from starting. */
final class PodSpread {
  private static final String SAME_TEMPLATE = "pod-template-hash";

  private PodSpread() {}

  static TopologySpreadConstraint overNodes(Map<String, String> selector) {
    return new TopologySpreadConstraintBuilder()
        .withMaxSkew(1)
        .withTopologyKey("kubernetes.io/hostname")
        .withWhenUnsatisfiable("ScheduleAnyway")
        .withNewLabelSelector()
        .withMatchLabels(selector)
        .endLabelSelector()
        .withMatchLabelKeys(SAME_TEMPLATE)
        .build();
  }

  /**
   * Not a second constraint: the scheduler ignores all constraints for a node that lacks the label
   * of one, and only clouds label zones.
   */
  static Affinity overZones(Map<String, String> selector) {
    return new AffinityBuilder()
        .withNewPodAntiAffinity()
        .addNewPreferredDuringSchedulingIgnoredDuringExecution()
        .withWeight(100)
        .withNewPodAffinityTerm()
        .withTopologyKey("topology.kubernetes.io/zone")
        .withNewLabelSelector()
        .withMatchLabels(selector)
        .endLabelSelector()
        .withMatchLabelKeys(SAME_TEMPLATE)
        .endPodAffinityTerm()
        .endPreferredDuringSchedulingIgnoredDuringExecution()
        .endPodAntiAffinity()
        .build();
  }
}
