package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.bridge.project.CreationTime;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.Release;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.reference.SecretKey;
import network.mandala.tenant.api.schema.DateTime;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.schema.OneOf;

/** An agent, as it is shown. Nothing of its environment is in it. */
record AgentView(
    @JsonPropertyDescription("Unique in its project.") String name,
    @JsonPropertyDescription("Serving, with no rollout in progress.") boolean ready,
    @JsonPropertyDescription("No pods or routes; data is kept.") boolean suspended,
    @Omittable String url,
    @Omittable String frontendUrl,
    @Omittable("Image, by digest.") String image,
    @Omittable("Current release.") String release,
    @Omittable("Pinned release.") String pinned,
    @JsonPropertyDescription("Secret references by variable name.")
        Map<String, SecretKey> secretEnv,
    @Min(0) int replicas,
    @Min(0) int readyReplicas,
    @JsonPropertyDescription("Newest first.") List<Release> releases,
    List<ConditionView> conditions,
    @Omittable @DateTime String createdAt) {

  record ConditionView(
      @JsonPropertyDescription("Condition type; Ready summarizes the others.") String type,
      @OneOf({"True", "False", "Unknown"}) String status,
      @Omittable("Machine-readable cause.") String reason,
      @Omittable("Cause and remedy.") String message,
      @Omittable("Last transition time.") @DateTime String since) {
    static ConditionView of(Condition condition) {
      return new ConditionView(
          condition.getType(),
          condition.getStatus(),
          condition.getReason(),
          condition.getMessage(),
          condition.getLastTransitionTime());
    }
  }

  static AgentView of(Agent agent) {
    var status = Optional.ofNullable(agent.getStatus()).orElseGet(AgentStatus::empty);
    return new AgentView(
        agent.getMetadata().getName(),
        isSettled(agent),
        Boolean.TRUE.equals(agent.getSpec().suspend()),
        status.url(),
        status.frontendUrl(),
        status.image(),
        status.release(),
        agent.getSpec().release(),
        agent.getSpec().secretEnv(),
        status.replicas() == null ? 0 : status.replicas(),
        status.readyReplicas() == null ? 0 : status.readyReplicas(),
        status.releases(),
        status.conditions().stream().map(ConditionView::of).toList(),
        CreationTime.find(agent).orElse(null));
  }

  /** Serving, with no rollout in progress. */
  static boolean isSettled(Agent agent) {
    var status = Optional.ofNullable(agent.getStatus()).orElseGet(AgentStatus::empty);
    return agent.getMetadata().getGeneration().equals(status.observedGeneration())
        && StatusConditions.isTrue(status.conditions(), "Ready")
        && status.conditions().stream()
            .noneMatch(
                c ->
                    c.getStatus().equals("False")
                        || (c.getType().equals("RolledOut") && !c.getStatus().equals("True")));
  }
}
