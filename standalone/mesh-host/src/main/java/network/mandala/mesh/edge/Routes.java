package network.mandala.mesh.edge;

import java.net.InetAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mandala.proxy.Endpoint;
import network.mandala.proxy.Route;

/**
 * The endpoint table. Choosing a backend and counting its request are one step, so a backend that
 * was replaced gets no new request. Thread-safe.
 */
public final class Routes {
  private final Map<String, Route> routes = new HashMap<>();

  /** Requests from other edges take their own turns among the instances of this machine. */
  private final Map<String, Route> directRoutes = new HashMap<>();

  private Map<String, Map<Endpoint, Backend>> backends = Map.of();
  private Set<InetAddress> otherEdges = Set.of();

  /**
   * @param edges the machines whose forwarding headers are believed
   */
  public synchronized void replace(Collection<Backend> all, Set<InetAddress> edges) {
    var byApp = new HashMap<String, Map<Endpoint, Backend>>();
    for (var backend : all) {
      byApp
          .computeIfAbsent(backend.endpoint().appName(), _ -> new LinkedHashMap<>())
          .putIfAbsent(backend.address(), backend);
    }
    backends = byApp;
    fill(routes, _ -> true);
    fill(directRoutes, Backend::isDirect);
    otherEdges = Set.copyOf(edges);
  }

  /**
   * A backend gets one turn for each instance behind it, so that all instances are equally busy.
   */
  private void fill(Map<String, Route> table, Predicate<Backend> belongs) {
    table.keySet().retainAll(backends.keySet());
    backends.forEach(
        (app, its) -> {
          var turns =
              its.values().stream()
                  .filter(belongs)
                  .flatMap(it -> Collections.nCopies(it.weight(), it.address()).stream())
                  .toList();
          table
              .computeIfAbsent(app, _ -> new Route("", app, List.of(), System::nanoTime))
              .replace(turns);
        });
  }

  synchronized boolean isOtherEdge(InetAddress client) {
    return otherEdges.contains(client);
  }

  synchronized boolean knows(String app) {
    return routes.containsKey(app);
  }

  /**
   * The next backend in turn, to be released. A request from another edge stays here if it can, and
   * is passed on once more at most, so that none goes in circles.
   *
   * @param hops how many edges have passed the request on
   */
  synchronized Optional<Backend> acquire(String app, int hops, Collection<Endpoint> tried) {
    if (!routes.containsKey(app)) {
      return Optional.empty();
    }
    var chosen =
        next(hops == 0 ? routes.get(app) : directRoutes.get(app), tried)
            .or(() -> hops == 1 ? next(routes.get(app), tried) : Optional.empty())
            .map(backends.get(app)::get);
    chosen.ifPresent(Backend::acquire);
    return chosen;
  }

  private static Optional<Endpoint> next(Route route, Collection<Endpoint> tried) {
    return route.roundRobin().stream().filter(it -> !tried.contains(it)).findFirst();
  }

  /** An unreachable backend comes last for a while. */
  synchronized void rest(Backend backend) {
    Stream.of(routes, directRoutes)
        .flatMap(table -> Stream.ofNullable(table.get(backend.endpoint().appName())))
        .forEach(route -> route.rest(backend.address()));
  }
}
