package network.mandala.source.detect.compiled;

import java.util.List;

/** How programs are called. */
final class Names {
  private static final List<String> OF_SERVERS =
      List.of("server", "web", "api", "app", "http", "httpd", "serve", "main", "backend");

  private Names() {}

  /** The lower, the likelier it is that a program of this name answers requests. */
  static int likelihood(String name) {
    int place = OF_SERVERS.indexOf(name);
    if (place >= 0) {
      return place;
    }
    boolean partly = OF_SERVERS.stream().anyMatch(one -> name.matches(".*[-_]" + one));
    return OF_SERVERS.size() + (partly ? 0 : 1);
  }
}
