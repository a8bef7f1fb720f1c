package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import network.mandala.bridge.deploy.DeploymentState;
import network.mandala.bridge.deploy.ReleaseRequest;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.metadata.ResourceAnnotations;

/**
 * The progress of a deployment.
 *
 * @param message what happens, or what to do
 * @param url where it answers; null: not yet
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record DeploymentProgress(State state, String message, String url) {

  enum State {
    /** Nothing was uploaded. */
    OPEN,
    /** Nothing was uploaded, and it is too late for it. */
    EXPIRED,
    /** Uploaded, but not yet applied to the Agent. */
    ACCEPTED,
    /** It is built or rolled out. */
    ROLLING_OUT,
    /** Serving. */
    READY,
    /** The owner must act. */
    FAILED,
    /** Replaced by a later deployment. */
    SUPERSEDED;

    boolean isLast() {
      return this == EXPIRED || this == READY || this == FAILED || this == SUPERSEDED;
    }
  }

  /**
   * @param agent the one that the upload is for, if there is one
   */
  @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
  static DeploymentProgress of(ReleaseRequest deployment, Optional<Agent> agent, Instant now) {
    if (deployment.state() == DeploymentState.OPEN) {
      return now.isBefore(deployment.expiresAt())
          ? of(State.OPEN, "waiting for the upload")
          : of(State.EXPIRED, "nothing was uploaded in time: create another deployment");
    }
    var brought = agent.map(DeploymentProgress::brought).orElse("");
    if (brought.equals(deployment.id())) {
      return ofAgent(agent.get());
    }
    return deployment.state() == DeploymentState.ACCEPTED
        ? of(State.ACCEPTED, "upload accepted")
        : of(State.SUPERSEDED, "superseded by a later deployment");
  }

  private static String brought(Agent agent) {
    return Optional.ofNullable(agent.getMetadata().getAnnotations())
        .orElse(Map.of())
        .getOrDefault(ResourceAnnotations.DEPLOYMENT, "");
  }

  private static DeploymentProgress ofAgent(Agent agent) {
    var status = Optional.ofNullable(agent.getStatus()).orElseGet(AgentStatus::empty);
    if (!agent.getMetadata().getGeneration().equals(status.observedGeneration())) {
      return of(State.ROLLING_OUT, "waiting for the operator");
    }
    if (AgentView.isSettled(agent)) {
      return new DeploymentProgress(
          State.READY,
          status.url() == null ? "the agent is running" : "the agent is serving",
          status.url());
    }
    var stuck =
        status.conditions().stream()
            .filter(c -> c.getStatus().equals("False") && AgentReason.needsTenant(c.getReason()))
            .findFirst();
    return stuck
        .map(
            condition ->
                of(
                    State.FAILED,
                    condition.getReason() + ": " + StatusConditions.describe(condition)))
        .orElseGet(
            () ->
                of(
                    State.ROLLING_OUT,
                    StatusConditions.find(status.conditions(), "Ready")
                        .map(StatusConditions::describe)
                        .orElse("the operator is reconciling the agent")));
  }

  private static DeploymentProgress of(State state, String message) {
    return new DeploymentProgress(state, message, null);
  }
}
