package network.mandala.bridge.call;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The requests that clients sign for the bridge's own API. BRC-104 signs no host, so whoever could
 * divert one to an agent would get that agent's answer signed as the bridge's.
 */
public final class ApiPaths {
  private final List<Pattern> routes;

  /**
   * @param routes as {@code POST /api/v1/project/:id/pay}
   */
  public ApiPaths(List<String> routes) {
    this.routes = routes.stream().map(ApiPaths::pattern).toList();
  }

  boolean contains(String method, String path) {
    var request = method + " " + path;
    return routes.stream().anyMatch(route -> route.matcher(request).matches());
  }

  private static Pattern pattern(String route) {
    return Pattern.compile(
        Stream.of(route.split("/", -1))
            .map(segment -> segment.startsWith(":") ? "[^/]+" : Pattern.quote(segment))
            .collect(Collectors.joining("/")));
  }
}
