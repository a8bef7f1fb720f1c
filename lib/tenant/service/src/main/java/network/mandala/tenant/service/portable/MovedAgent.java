package network.mandala.tenant.service.portable;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.agent.application.MoveStop;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.kubernetes.tenant.OneOff;
import network.mandala.tenant.api.archive.MoveRecord;

/** What a move means for one agent at its origin. Pure. */
public record MovedAgent(Agent agent) {
  private static final Set<String> WRITING =
      Set.of(
          PodLabels.COMPONENT_AGENT,
          PodLabels.COMPONENT_RELEASE,
          PodLabels.COMPONENT_DATABASE_JOB,
          PodLabels.COMPONENT_ONE_OFF);

  /**
   * The merge patch that stops or resumes it. A stop also sets {@code spec.suspend}, which earlier
   * releases understand, and ends the commands that people run in one-off pods.
   *
   * @param record null without a move
   */
  public ObjectNode patch(MoveRecord record) {
    var patch = Json.object();
    var annotations = patch.withObject("/metadata/annotations");
    var stop = MoveStop.of(agent);
    if (record == null || record.phase() == MoveRecord.Phase.COPYING) {
      annotations.putNull(ResourceAnnotations.STOPPED_BY_MOVE);
      stop.ifPresent(it -> patch.withObject("/spec").put("suspend", it.wasSuspended()));
      return patch;
    }
    annotations.put(
        ResourceAnnotations.STOPPED_BY_MOVE,
        stop.orElse(new MoveStop(agent.getSpec().suspend(), record.url())).annotation());
    OneOff.of(agent).stream()
        .filter(request -> !request.target().equals(OneOff.VOLUME))
        .forEach(request -> annotations.putNull(OneOff.annotation(request.id())));
    patch.withObject("/spec").put("suspend", true);
    return patch;
  }

  /** The agent itself until the operator has stopped it, and its pods until they have ended. */
  public Stream<String> writers(List<Pod> pods) {
    if (!isStopped()) {
      return Stream.of("agent " + agent.getMetadata().getName());
    }
    var copying =
        OneOff.of(agent).stream()
            .filter(request -> request.target().equals(OneOff.VOLUME))
            .map(OneOff::id)
            .toList();
    return pods.stream()
        .filter(pod -> WRITING.contains(label(pod, LabelKeys.COMPONENT)))
        .filter(pod -> !copying.contains(label(pod, LabelKeys.ONE_OFF)))
        .filter(pod -> !String.valueOf(pod.getStatus().getPhase()).matches("Succeeded|Failed"))
        .map(pod -> "pod " + pod.getMetadata().getName());
  }

  private boolean isStopped() {
    var status = agent.getStatus();
    return MoveStop.of(agent).isPresent()
        && status != null
        && agent.getMetadata().getGeneration().equals(status.observedGeneration())
        && StatusConditions.find(status.conditions(), AgentCondition.READY.word())
            .filter(ready -> AgentReason.SUSPENDED.word().equals(ready.getReason()))
            .isPresent();
  }

  private static String label(Pod pod, String key) {
    return pod.getMetadata().getLabels().getOrDefault(key, "");
  }
}
