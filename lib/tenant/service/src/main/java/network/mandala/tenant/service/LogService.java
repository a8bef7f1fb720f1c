package network.mandala.tenant.service;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.kubernetes.tenant.ContainerLog;
import network.mandala.kubernetes.tenant.LogArchive;
import network.mandala.kubernetes.tenant.RestoreAnnotations;
import network.mandala.tenant.api.Logs;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.LogFilter;
import network.mandala.tenant.api.view.LogPage;

/** Reads logs from nodes, and from the operator's archive of ended containers. */
record LogService(Scope scope) implements Logs {
  private static final Duration NODE_TIMEOUT = Duration.ofSeconds(15);
  private static final int MAX_LINES = 200_000;

  @Override
  public LogPage read(String name, LogFilter given) {
    var filter = Objects.requireNonNullElse(given, LogFilter.RECENT);
    var selection = new LogSelection(filter, RestoreAnnotations.firstCreated(scope.agent(name)));
    var components =
        filter.build()
            ? Set.of(PodLabels.COMPONENT_BUILD)
            : Set.of(
                PodLabels.COMPONENT_AGENT, PodLabels.COMPONENT_RELEASE, PodLabels.COMPONENT_EGRESS);
    int tail =
        filter.tail() < 0 || !filter.search().isEmpty() || filter.before() != null
            ? MAX_LINES
            : Math.clamp(filter.tail(), 1, MAX_LINES);
    var live = new HashSet<String>();
    for (var pod : scope.pods(name)) {
      if (components.contains(
          pod.getMetadata().getLabels().getOrDefault(LabelKeys.COMPONENT, ""))) {
        live.add(pod.getMetadata().getName());
        Stream.concat(
                pod.getStatus().getInitContainerStatuses().stream(),
                pod.getStatus().getContainerStatuses().stream())
            .forEach(container -> read(pod, container, tail, selection));
      }
    }
    if (filter.build()) {
      if (live.isEmpty()) {
        selection.note(
            "agent %1$s has no build pods now: see 'mandala agent build-log %1$s'".formatted(name));
      }
    } else if (filter.cursor() == null) {
      readArchive(name, _ -> true, selection);
    } else if (!live.containsAll(filter.cursor().keySet())) {
      readArchive(name, filter.cursor()::containsKey, selection);
    }
    return selection.page(live);
  }

  @Override
  public String build(String name) {
    var status = scope.agent(name).getStatus();
    var build = status == null ? null : status.build();
    if (build != null && build.startedAt() != null && build.finishedAt() == null) {
      return read(name, new LogFilter(true, -1, Instant.parse(build.startedAt()), null, null))
          .lines()
          .stream()
          .map(line -> line.line() + "\n")
          .collect(Collectors.joining());
    }
    return Optional.ofNullable(scope.resource(ConfigMap.class, name + "-build-log").get())
        .map(kept -> kept.getData().get("log"))
        .orElseThrow(
            () ->
                new TenantError(
                    ErrorCode.NOT_FOUND,
                    "agent %s has no build log: it runs a prebuilt image, or it was not built yet (see 'mandala agent status')"
                        .formatted(name)));
  }

  private void read(Pod pod, ContainerStatus container, int tail, LogSelection selection) {
    var name = pod.getMetadata().getName();
    var start = selection.start(name).truncatedTo(ChronoUnit.SECONDS);
    var query = "tailLines=%d&sinceTime=%s".formatted(tail, start);
    var log = new ContainerLog(scope.client(), pod, container.getName());
    var previous =
        Optional.ofNullable(container.getLastState())
            .map(ContainerState::getTerminated)
            .map(ContainerStateTerminated::getFinishedAt)
            .map(Instant::parse);
    try {
      if (previous.filter(end -> !end.isBefore(start)).isPresent()) {
        log.read(query + "&previous=true", NODE_TIMEOUT, line -> selection.add(name, line));
      }
      if (container.getState().getWaiting() == null) {
        log.read(query, NODE_TIMEOUT, line -> selection.add(name, line));
      }
    } catch (IOException e) {
      selection.note("the log of pod %s cannot be read now".formatted(name));
    }
  }

  private void readArchive(String agent, Predicate<String> pods, LogSelection selection) {
    try {
      LogArchive.of(scope.resource(ConfigMap.class, LogArchive.NAME).get())
          .withoutExpired(scope.clock().instant())
          .read(
              agent,
              (pod, line) -> {
                if (pods.test(pod)) {
                  selection.add(pod, line);
                }
              });
    } catch (IOException e) {
      selection.note("some logs of ended pods are damaged");
    }
  }
}
