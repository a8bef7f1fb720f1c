package network.mandala.tenant.service;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mandala.agent.release.ReleaseNames;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.kubernetes.tenant.ReadRequests;
import network.mandala.tenant.api.Agents;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.AccessChoice;
import network.mandala.tenant.api.view.AgentChange;
import network.mandala.tenant.api.view.AgentMetrics;
import network.mandala.tenant.api.view.AgentProblem;
import network.mandala.tenant.api.view.EstimateChange;
import network.mandala.tenant.api.view.Inspection;
import network.mandala.tenant.api.view.PodView;
import network.mandala.tenant.service.application.ApplicationRollback;
import network.mandala.tenant.service.data.AccessFields;
import network.mandala.tenant.service.data.AgentWriter;
import network.mandala.tenant.service.data.DataGuard;
import network.mandala.tenant.service.data.MoveGuard;
import network.mandala.tenant.service.exec.PodSession;
import network.mandala.tenant.service.inspection.Inspector;
import network.mandala.tenant.service.inspection.UnusedDatabases;
import network.mandala.tenant.service.progress.AgentProblems;
import network.mandala.tenant.service.push.RollbackTarget;

/** Reads Agents, and changes how they run. */
record AgentService(Scope scope) implements Agents {
  /** Requests within this time share one measurement. */
  private static final int MEASUREMENT_SECONDS = 15;

  @Override
  public List<Agent> list() {
    return scope.list(Agent.class);
  }

  @Override
  public Agent get(String agent) {
    return scope.agent(agent);
  }

  @Override
  public List<AgentProblem> problems(String agent) {
    return (agent == null ? list() : List.of(get(agent)))
        .stream().flatMap(one -> AgentProblems.of(one).stream()).toList();
  }

  @Override
  public List<PodView> pods(String agent) {
    return scope.pods(agent).stream().map(this::view).toList();
  }

  @Override
  public Inspection inspect(String agent) {
    var inspector =
        new Inspector(
            command -> PodSession.start(scope.client(), command),
            UnusedDatabases.readWith(scope.client()));
    return scope
        .installation()
        .inspections()
        .run(
            scope.project(),
            () -> inspector.inspect(get(agent), scope.pods(agent), scope.clock().instant()));
  }

  /** A kubeconfig that may only read gets the last measurement. */
  @Override
  public AgentMetrics metrics(String name) {
    var agent = get(name);
    var request = Long.toString(scope.clock().instant().getEpochSecond() / MEASUREMENT_SECONDS);
    Supplier<Optional<Map<String, String>>> last =
        () ->
            Optional.ofNullable(
                    scope.resource(ConfigMap.class, ReadRequests.metricsName(name)).get())
                .map(ConfigMap::getData);
    var measured =
        Scope.unlessForbidden(
                () -> scope.annotate(agent, Map.of(ResourceAnnotations.MEASURE, request)))
            .flatMap(
                _ ->
                    Scope.poll(
                        () -> last.get().filter(answer -> request.equals(answer.get("request")))))
            .or(last)
            .orElse(Map.of());
    Function<String, Long> number =
        key ->
            Optional.ofNullable(measured.get(key))
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .orElse(null);
    return new AgentMetrics(
        measured.get("measuredAt"),
        number.apply("cpuMillicores"),
        number.apply("memoryBytes"),
        number.apply("requestsLastHour"),
        agent.getStatus() == null ? null : agent.getStatus().estimate());
  }

  @Override
  public AgentChange restart(String name) {
    var agent = get(name);
    if (agent.getSpec().suspend()) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "agent %s is suspended and has no pods: run 'mandala agent resume' first"
              .formatted(name));
    }
    return change(agent, Map.of("restartedAt", scope.clock().instant().toString()), "/suspend");
  }

  @Override
  public AgentChange rollback(String name, String release, Boolean deleteData) {
    var agent = get(name);
    var rollback = new ApplicationRollback(agent, list());
    var goal = goal(rollback, release);
    // Released clients cannot consent, and a rollback deletes nothing.
    var intent = deleteData == null ? DataGuard.Intent.UNSTATED : DataGuard.Intent.of(deleteData);
    var onData = new ArrayList<String>();
    if (goal.release() == null) {
      onData.addAll(
          ReleaseContents.notesOnUnpin(
              scope, Stream.concat(Stream.of(agent), rollback.services().stream())));
    }
    for (var move : rollback.moves(goal)) {
      ReleaseContents.load(scope, move.agent().getMetadata().getName())
          .dataChange(move.agent(), move.release())
          .flatMap(change -> DataGuard.admit(change, List.of(), intent))
          .ifPresent(onData::add);
    }
    var annotations = new HashMap<String, String>();
    if (!Objects.equals(agent.getSpec().release(), goal.release())) {
      annotations.putAll(
          AgentWriter.author(scope.caller(), agent.getMetadata().getGeneration() + 1));
    }
    annotations.put(ResourceAnnotations.ROLLBACK_VERSION, goal.version());
    annotations.put(ResourceAnnotations.ROLLED_BACK_WITH_MAIN, null);
    scope.annotate(agent, annotations);
    var changed = scope.writer().rollBack(name, goal.release());
    scope.applications().endOwnRollbacks(name);
    var notes = new ArrayList<>(rollback.notes(goal));
    notes.addAll(onData);
    notes.addFirst(
        "rolling back to "
            + (goal.release() == null
                ? "the newest"
                : ReleaseNames.describe(agent, goal.release())));
    return new AgentChange(changed, List.of("/release"), notes);
  }

  @Override
  public EstimateChange estimateRollback(String name, String release) {
    var rollback = new ApplicationRollback(get(name), list());
    var goal = goal(rollback, release);
    return Estimates.load(scope)
        .map(estimates -> new RollbackEstimate(estimates, rollback).of(goal))
        .orElse(Estimates.UNPRICED);
  }

  private static ApplicationRollback.Goal goal(ApplicationRollback rollback, String release) {
    var goal =
        (release == null
                ? rollback.toEarlierServices()
                : Optional.<ApplicationRollback.Goal>empty())
            .orElseGet(
                () -> {
                  var target = RollbackTarget.of(rollback.agent(), release);
                  return new ApplicationRollback.Goal(
                      target.equals(RollbackTarget.NEWEST) ? null : target, null);
                });
    var refusal = rollback.refusal(goal);
    if (refusal.isPresent()) {
      throw new TenantError(ErrorCode.CONFLICT, refusal.get());
    }
    return goal;
  }

  @Override
  public AgentChange scale(String name, Integer replicas, Integer min, Integer max) {
    TenantError.require(
        (replicas == null) != (min == null && max == null),
        "give either replicas, or a range with min and max");
    var scaling =
        Json.object().put("min", min).put("max", max).removeNulls().put("replicas", replicas);
    return change(
        get(name),
        Map.of("scaling", scaling),
        scaling.propertyStream().map(field -> "/scaling/" + field.getKey()).toArray(String[]::new));
  }

  @Override
  public AgentChange resize(String name, String memory) {
    TenantError.require(
        memory.matches("[1-9][0-9]{0,6}[MG]i"), "memory is a size such as 512Mi or 2Gi");
    var agent = get(name);
    if (agent.getSpec().release() != null) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "agent %s is rolled back, and keeps that release's memory: roll back to the newest first"
              .formatted(name));
    }
    scope.annotate(
        agent, AgentWriter.author(scope.caller(), agent.getMetadata().getGeneration() + 1));
    return change(
        agent,
        Map.of("resources", Map.of("memory", memory, "memoryLimit", memory)),
        "/resources/memory");
  }

  @Override
  public AgentChange access(String name, AccessChoice choice) {
    TenantError.require(
        !choice.equals(AccessChoice.NONE), "name the access, the open paths or a price");
    return Scope.retry(
        "agent " + name,
        () -> {
          var before = get(name);
          requireClosingIfBlocked(before, choice);
          var changed = scope.writer().setAccess(before, choice);
          return new AgentChange(
              changed,
              List.of("/access", "/openPaths", "/price"),
              AccessFields.note(before, changed.getSpec()).stream().toList());
        });
  }

  @Override
  public AgentChange suspend(String name) {
    return change(get(name), Map.of("suspend", true), "/suspend");
  }

  @Override
  public AgentChange resume(String name) {
    var agent = get(name);
    MoveGuard.requireNotMoved(agent);
    var fields = Json.object().put("suspend", false);
    if (Objects.equals(agent.getSpec().scaling().replicas(), 0)) {
      fields.putObject("scaling").putNull("replicas");
    }
    return change(agent, fields, "/suspend");
  }

  @Override
  public void delete(String agent) {
    scope.applications().delete(get(agent));
  }

  /**
   * The bridge lets this operation through in a blocked project, so that access can be taken away.
   */
  private void requireClosingIfBlocked(Agent agent, AccessChoice choice) {
    var before = AccessChoice.of(agent.getSpec());
    if (scope.isBridged() && choice.over(before).opens(before)) {
      scope.installation().requireNotBlocked(scope.original());
    }
  }

  private AgentChange change(Agent agent, Object spec, String... fields) {
    return new AgentChange(scope.mergeSpec(agent, spec), List.of(fields), List.of());
  }

  private PodView view(Pod pod) {
    var container = pod.getStatus().getContainerStatuses().stream().findFirst();
    var exit =
        container
            .map(ContainerStatus::getState)
            .map(ContainerState::getTerminated)
            .or(
                () ->
                    container.map(ContainerStatus::getLastState).map(ContainerState::getTerminated))
            .map(end -> new PodView.Exit(end.getExitCode(), end.getReason(), end.getFinishedAt()));
    return new PodView(
        pod.getMetadata().getName(),
        pod.getMetadata().getLabels().get(LabelKeys.COMPONENT),
        !pod.isMarkedForDeletion() && container.map(ContainerStatus::getReady).orElse(false),
        container.map(ContainerStatus::getRestartCount).orElse(0),
        exit.orElse(null),
        !pod.isMarkedForDeletion()
            && !Set.of("Failed", "Succeeded").contains(String.valueOf(pod.getStatus().getPhase())),
        readySeconds(pod));
  }

  private Long readySeconds(Pod pod) {
    return pod.getStatus().getConditions().stream()
        .filter(ready -> "Ready".equals(ready.getType()) && "True".equals(ready.getStatus()))
        .flatMap(ready -> Stream.ofNullable(ready.getLastTransitionTime()))
        .map(since -> Duration.between(Instant.parse(since), scope.clock().instant()).toSeconds())
        .findFirst()
        .orElse(null);
  }
}
