package network.mandala.mesh.edge;

import java.net.InetAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mandala.proxy.Endpoint;
import network.mandala.proxy.Route;

/**
 * The endpoint table. Choosing a backend and counting its request are one step, so a backend that
 * was replaced gets no new request. Thread-safe.
 */
public final class Routes {
  private final Map<String, Route> routes = new HashMap<>();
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
    routes.keySet().retainAll(byApp.keySet());
    byApp.forEach(
        (app, its) ->
            routes
                .computeIfAbsent(app, _ -> new Route("", app, List.of(), System::nanoTime))
                .replace(List.copyOf(its.keySet())));
    backends = byApp;
    otherEdges = Set.copyOf(edges);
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
    var its = backends.get(app);
    var open =
        routes.get(app).roundRobin().stream()
            .filter(it -> !tried.contains(it))
            .map(its::get)
            .toList();
    var chosen =
        open.stream()
            .filter(backend -> hops == 0 || backend.isDirect())
            .findFirst()
            .or(() -> hops == 1 ? open.stream().findFirst() : Optional.empty());
    chosen.ifPresent(Backend::acquire);
    return chosen;
  }

  /** An unreachable backend comes last for a while. */
  synchronized void rest(Backend backend) {
    Optional.ofNullable(routes.get(backend.endpoint().appName()))
        .ifPresent(route -> route.rest(backend.address()));
  }
}
