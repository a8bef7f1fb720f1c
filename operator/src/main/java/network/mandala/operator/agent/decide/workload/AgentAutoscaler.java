package network.mandala.operator.agent.decide.workload;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingRules;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingRulesBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpecBuilder;
import java.util.ArrayList;
import java.util.List;
import network.mandala.crds.agent.Scaling;
import network.mandala.operator.agent.decide.observed.AgentNames;

/**
 * The HorizontalPodAutoscaler of an agent.
 *
 * <p>Each pod costs money, so a short spike starts none. Sustained load doubles the pods every 30
 * seconds. They scale down slowly, after five minutes.
 */
public final class AgentAutoscaler {

  private static final int SECONDS_OF_LOAD = 30;
  private static final int SECONDS_WITHOUT_LOAD = 300;

  private AgentAutoscaler() {}

  public static HorizontalPodAutoscaler desired(AgentNames agent, Scaling scaling) {

    var metrics = new ArrayList<MetricSpec>(List.of(utilization("cpu", scaling.targetCPU())));
    if (scaling.targetMemory() != null) {
      metrics.add(utilization("memory", scaling.targetMemory()));
    }
    return new HorizontalPodAutoscalerBuilder()
        .withMetadata(agent.metadata(agent.name()))
        .withNewSpec()
        .withNewScaleTargetRef()
        .withApiVersion("apps/v1")
        .withKind("Deployment")
        .withName(agent.name())
        .endScaleTargetRef()
        .withMinReplicas(scaling.min())
        .withMaxReplicas(scaling.max())
        .withMetrics(metrics)
        .withNewBehavior()
        .withScaleUp(rules(SECONDS_OF_LOAD, 30, 100, 2))
        .withScaleDown(rules(SECONDS_WITHOUT_LOAD, 60, 10, 1))
        .endBehavior()
        .endSpec()
        .build();
  }

  /**
   * @param window the stabilization window in seconds
   * @param period seconds in which {@code percent} or {@code pods} may change, whichever is more
   */
  private static HPAScalingRules rules(int window, int period, int percent, int pods) {
    return new HPAScalingRulesBuilder()
        .withStabilizationWindowSeconds(window)
        .withSelectPolicy("Max")
        .addNewPolicy(period, "Percent", percent)
        .addNewPolicy(period, "Pods", pods)
        .build();
  }

  private static MetricSpec utilization(String resource, int percent) {
    return new MetricSpecBuilder()
        .withType("Resource")
        .withNewResource()
        .withName(resource)
        .withNewTarget()
        .withType("Utilization")
        .withAverageUtilization(percent)
        .endTarget()
        .endResource()
        .build();
  }
}
