package network.mandala.tenant.service.inspection;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Probe;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mandala.crds.agent.Agent;
import network.mandala.tenant.api.view.Inspection.Finding;

/** Tells a program that is slow to start from one that listens on another port. Pure. */
final class StartingPort {
  private static final int MOST_PORTS = 5;
  private static final int NODE_DEBUGGER = 9229;

  /** Linux picks from here on for a program that asks for any port. */
  private static final int FIRST_EPHEMERAL = 32768;

  private StartingPort() {}

  /**
   * Empty if the probe can reach its port: the Agent's conditions then say what fails.
   *
   * @param container has not passed its startup probe
   */
  static Optional<Finding> finding(Agent agent, Container container, Sockets sockets) {
    return Optional.ofNullable(container.getStartupProbe())
        .filter(_ -> sockets.isKnown())
        .flatMap(StartingPort::port)
        .filter(
            port ->
                sockets.listeners().stream()
                    .noneMatch(open -> open.port() == port && !open.isLoopback()))
        .map(
            port -> {
              if (sockets.listeners().stream().anyMatch(open -> open.port() == port)) {
                return onLoopback(port);
              }
              var others = others(sockets);
              return others.isEmpty()
                  ? starting(agent, port, container.getStartupProbe())
                  : elsewhere(agent.getMetadata().getName(), port, others, container);
            });
  }

  private static Optional<Integer> port(Probe probe) {
    return Optional.ofNullable(probe.getTcpSocket())
        .map(check -> check.getPort())
        .or(() -> Optional.ofNullable(probe.getHttpGet()).map(check -> check.getPort()))
        .map(IntOrString::getIntVal);
  }

  /** Those that other pods can reach come first. */
  private static List<Integer> others(Sockets sockets) {
    return sockets.listeners().stream()
        .filter(open -> open.port() != NODE_DEBUGGER)
        .filter(open -> !open.isLoopback() || open.port() < FIRST_EPHEMERAL)
        .sorted(
            Comparator.comparing(Sockets.Listener::isLoopback)
                .thenComparingInt(Sockets.Listener::port))
        .map(Sockets.Listener::port)
        .distinct()
        .limit(MOST_PORTS)
        .toList();
  }

  /** Only a health check has a time to start, and domains, a frontend and a price need a port. */
  private static Finding starting(Agent agent, int port, Probe probe) {
    var spec = agent.getSpec();
    var moreTime =
        spec.healthCheck() == null
            ? ": mandala agent set %s healthCheck.path=PATH healthCheck.startupSeconds=SECONDS"
            : ": mandala agent set %s healthCheck.startupSeconds=SECONDS";
    boolean needsPort =
        !spec.domains().isEmpty() || spec.frontend() != null || spec.price() != null;
    return new Finding(
        Finding.STARTING,
        String.valueOf(port),
        "The program has opened no port yet, so it may only be slow to start. If it needs more than %d seconds%s.%s"
            .formatted(
                probe.getFailureThreshold() * probe.getPeriodSeconds(),
                moreTime.formatted(agent.getMetadata().getName()),
                needsPort ? "" : " If it is no server (a bot, a worker), push with --no-port."));
  }

  private static Finding onLoopback(int port) {
    return new Finding(
        Finding.LISTENS_ELSEWHERE,
        String.valueOf(port),
        "The program listens on localhost only, so requests cannot reach it. Listen on 0.0.0.0, port %d."
            .formatted(port));
  }

  private static Finding elsewhere(
      String agent, int port, List<Integer> others, Container container) {
    boolean isServed =
        container.getPorts().stream().limit(1).anyMatch(first -> first.getContainerPort() == port);
    return new Finding(
        Finding.LISTENS_ELSEWHERE,
        String.valueOf(others.getFirst()),
        "The program listens on port %s, but not on %d. Unless it opens that one later, %s%d."
            .formatted(
                others.stream().map(String::valueOf).collect(Collectors.joining(" and ")),
                port,
                isServed
                    ? "push with --port "
                    : "run mandala agent set %s healthCheck.port=".formatted(agent),
                others.getFirst()));
  }
}
