package network.mandala.bridge.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** A row of routes.txt, which is written by hand and lists the routes of /v2 but the catalog's. */
public record ExpectedRoute(String route, String access, String audit, List<String> errors) {
  public static final List<ExpectedRoute> ALL = load();

  private static List<ExpectedRoute> load() {
    try (var in = ExpectedRoute.class.getResourceAsStream("routes.txt")) {
      return new String(in.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split(" \\| ", -1))
          .map(row -> new ExpectedRoute(row[0], row[1], row[2], List.of(row[3].split(" ", -1))))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The path has its variables in braces, as the document has. */
  static boolean mayRefuse(String method, String path, int status) {
    var route = method + " " + path.replace('{', ':').replace("}", "");
    return ALL.stream()
        .anyMatch(row -> row.route.equalsIgnoreCase(route) && row.errors.contains("" + status));
  }
}
