package network.mandala.tenant.service;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.kubernetes.tenant.OneOff;
import network.mandala.tenant.api.OneOffs;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.api.view.OneOffPod;
import network.mandala.tenant.service.data.MoveGuard;

/** Asks the operator for one-off pods: tenants may create none themselves. */
record OneOffService(Scope scope) implements OneOffs {
  private static final Duration LEASE = Duration.ofMinutes(3);

  @Override
  public void hold(String name, String id, Engine engine) {
    var agent = scope.agent(name);
    MoveGuard.requireNotMoved(agent);
    if (engine != null) {
      holdTools(agent, id, engine);
      return;
    }
    if (agent.getStatus() == null || agent.getStatus().releases().isEmpty()) {
      throw conflict(
          "agent %1$s has no release yet: see 'mandala agent status %1$s'".formatted(name));
    }
    hold(agent, id, OneOff.RELEASE);
  }

  @Override
  public void holdVolume(String name, String id) {
    hold(scope.agent(name), id, OneOff.VOLUME);
  }

  @Override
  public void holdDump(String name, String id, Engine engine) {
    holdTools(scope.agent(name), id, engine);
  }

  private void holdTools(Agent agent, String id, Engine engine) {
    hold(new DatabaseService(scope).reachable(agent, engine), id, engine.word());
  }

  private void hold(Agent agent, String id, String target) {
    var name = agent.getMetadata().getName();
    DatabaseService.requirePaid(agent);
    var now = scope.clock().instant();
    var annotations = new HashMap<String, String>();
    OneOff.of(agent).stream()
        .filter(old -> !old.until().isAfter(now))
        .forEach(old -> annotations.put(OneOff.annotation(old.id()), null));
    if (OneOff.active(agent, now).stream().filter(other -> !other.id().equals(id)).count()
        >= OneOff.MAX_PER_AGENT) {
      throw conflict(
          "agent %s has %d one-off pods already: wait for one to end"
              .formatted(name, OneOff.MAX_PER_AGENT));
    }
    annotations.put(annotation(id), new OneOff(id, target, now.plus(LEASE)).value());
    scope.annotate(agent, annotations);
  }

  @Override
  public OneOffPod get(String name, String id) {
    if (!scope.agent(name).getMetadata().getAnnotations().containsKey(annotation(id))) {
      throw new TenantError(
          ErrorCode.NOT_FOUND, "agent %s has no one-off pod %s".formatted(name, id));
    }
    return scope.pods(name).stream()
        .filter(pod -> id.equals(pod.getMetadata().getLabels().get(LabelKeys.ONE_OFF)))
        .findFirst()
        .map(OneOffService::view)
        .orElseGet(() -> new OneOffPod(null, whyNoPod(OneOff.jobName(name, id))));
  }

  @Override
  public void release(String name, String id) {
    scope.annotate(scope.agent(name), Collections.singletonMap(annotation(id), null));
  }

  private String whyNoPod(String job) {
    return scope
        .client()
        .v1()
        .events()
        .inNamespace(scope.namespace())
        .withField("involvedObject.name", job)
        .withField("reason", "FailedCreate")
        .list()
        .getItems()
        .stream()
        .map(Event::getMessage)
        .map(
            message ->
                "the pod cannot be created: " + message.replaceFirst(".* is forbidden: ", ""))
        .map(ClusterRefusal::withWayOut)
        .findFirst()
        .orElse("starting a one-off pod");
  }

  private static OneOffPod view(Pod pod) {
    var state =
        pod.getStatus().getContainerStatuses().stream().findFirst().map(ContainerStatus::getState);
    if (state.map(ContainerState::getRunning).isPresent()) {
      return new OneOffPod(pod.getMetadata().getName(), "running");
    }
    var end = state.map(ContainerState::getTerminated);
    if (end.isPresent()) {
      throw conflict(
          "the one-off pod has ended with exit code %d: its image must have /bin/sh and sleep"
              .formatted(end.get().getExitCode()));
    }
    if ("Failed".equals(pod.getStatus().getPhase())) {
      throw conflict(
          "the one-off pod has failed before its start. %sTry again, and tell the provider if it lasts"
              .formatted(
                  pod.getStatus().getInitContainerStatuses().stream()
                      .map(step -> step.getState().getTerminated())
                      .filter(failed -> failed != null && failed.getMessage() != null)
                      .map(failed -> "It said: " + failed.getMessage().strip() + ". ")
                      .findFirst()
                      .orElse("")));
    }
    return new OneOffPod(
        null,
        state
            .map(ContainerState::getWaiting)
            .map(waiting -> waiting.getMessage())
            .or(
                () ->
                    pod.getStatus().getConditions().stream()
                        .filter(condition -> "Unschedulable".equals(condition.getReason()))
                        .findFirst()
                        .map(PodCondition::getMessage))
            .orElse("starting a one-off pod"));
  }

  private static String annotation(String id) {
    TenantError.require(id.matches(OneOff.ID), "id must be 8 lowercase hexadecimal digits");
    return OneOff.annotation(id);
  }

  private static TenantError conflict(String message) {
    return new TenantError(ErrorCode.CONFLICT, message);
  }
}
