package network.mandala.tenant.service.exec;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.Runtime;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.tenant.api.request.AccessChoice;

/** Chooses the pod in which a command runs. */
public sealed interface ExecPod {

  /** The chosen pod. */
  record Found(Pod pod) implements ExecPod {}

  /**
   * The agent is scaled to zero.
   *
   * @param url a request there wakes it
   */
  record Asleep(String url) implements ExecPod {}

  /**
   * No pod is available.
   *
   * @param why a sentence for the one who asked
   */
  record None(String why) implements ExecPod {}

  /**
   * The newest pod that is ready: while a release is rolled out, that is one of the newest that
   * serves.
   *
   * @param pods of the agent's program
   * @param name the pod that is wanted, ready or not; empty: any
   */
  static ExecPod choose(Agent agent, List<Pod> pods, Optional<String> name) {
    var newestFirst =
        pods.stream()
            .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
            .filter(ExecPod::runs)
            .sorted(
                Comparator.comparing((Pod pod) -> pod.getMetadata().getCreationTimestamp())
                    .reversed())
            .toList();
    if (agent.getSpec().runtime() == Runtime.STATIC
        && newestFirst.stream().noneMatch(ExecPod::hasTools)) {
      return new None(
          "agent %s is a static site and has no program to run commands in".formatted(name(agent)));
    }
    if (name.isPresent()) {
      return newestFirst.stream()
          .filter(pod -> name(pod).equals(name.get()))
          .findFirst()
          .<ExecPod>map(Found::new)
          .orElseGet(
              () ->
                  new None(
                      "pod %s of agent %s is not running; %s"
                          .formatted(name.get(), name(agent), others(newestFirst))));
    }
    return newestFirst.stream()
        .filter(Readiness::isPodReady)
        .findFirst()
        .<ExecPod>map(Found::new)
        .orElseGet(() -> without(agent, newestFirst));
  }

  private static ExecPod without(Agent agent, List<Pod> running) {
    var spec = agent.getSpec();
    if (spec.suspend()) {
      return new None(
          "agent %s is suspended and has no pods: use 'mandala agent run', or resume it"
              .formatted(name(agent)));
    }
    if (Objects.equals(spec.scaling().replicas(), 0)) {
      return new None(
          "agent %s is scaled to 0 pods: use 'mandala agent run', or resume it"
              .formatted(name(agent)));
    }
    if (spec.schedule() != null && running.isEmpty()) {
      return new None(
          "agent %s is scheduled (%s) and is not running now: use 'mandala agent run'"
              .formatted(name(agent), spec.schedule().cron()));
    }
    if (spec.runsOnce()) {
      return new None(
          "agent %s runs once, and keeps no pod: use 'mandala agent run'".formatted(name(agent)));
    }
    var ready =
        agent.getStatus() == null
            ? Optional.<Condition>empty()
            : StatusConditions.find(agent.getStatus().conditions(), "Ready");
    var reason = ready.map(Condition::getReason).orElse("");
    boolean asleep =
        reason.equals(AgentReason.SLEEPING.word()) || reason.equals(AgentReason.WAKING.word());
    if (asleep && AccessChoice.of(spec).restricts()) {
      return new None(
          "agent %s sleeps, and only a call that is let in wakes it: make one first, or use 'mandala agent run'"
              .formatted(name(agent)));
    }
    if (asleep && agent.getStatus().url() != null) {
      return new Asleep(agent.getStatus().url());
    }
    return new None(
        "agent %s has no ready pod: %s%s\n'mandala agent run' starts one with its variables and volume"
            .formatted(
                name(agent),
                ready.map(Condition::getMessage).orElse("the operator has not reconciled it yet"),
                running.isEmpty() ? "" : " (" + others(running) + ")"));
  }

  private static String others(List<Pod> running) {
    return running.isEmpty()
        ? "it has no running pods"
        : "running pods: " + running.stream().map(ExecPod::name).collect(Collectors.joining(", "));
  }

  private static boolean hasTools(Pod pod) {
    return pod.getSpec() != null
        && pod.getSpec().getContainers().stream().anyMatch(it -> it.getName().equals("tools"));
  }

  private static boolean runs(Pod pod) {
    return pod.getStatus() != null
        && pod.getStatus().getContainerStatuses().stream()
            .anyMatch(
                status -> status.getState() != null && status.getState().getRunning() != null);
  }

  private static String name(io.fabric8.kubernetes.api.model.HasMetadata object) {
    return object.getMetadata().getName();
  }
}
