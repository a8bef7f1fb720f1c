package network.mandala.manifest;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.crds.agent.CallPrice;
import network.mandala.crds.format.Formats;

/** Who may call a program, and at which price. */
final class AccessReader {
  private static final int MOST_PATHS = 20;
  private static final int LONGEST_PATH = 200;
  private static final int HIGHEST_PRICE = Math.toIntExact(CallPrice.MAX_SATOSHIS);

  private AccessReader() {}

  /** An open path that is deleted from the manifest closes, also the last one. */
  static void addTo(Map<String, Object> fields, Section service) {
    var access = service.word("access", List.of("public", "members", "private"));
    access.ifPresent(word -> fields.put("access", word));
    var open = service.texts("openPaths").stream().distinct().toList();
    check(service, "openPaths", open);
    if (service.has("price") || service.has("openPaths") || access.isPresent()) {
      fields.put("openPaths", open);
    }
    if (service.has("price")) {
      fields.put("price", price(service));
      if (access.filter(word -> !word.equals("public")).isPresent()) {
        service.problem("price", "needs access public, so that others can call and pay");
      }
    }
    if (access.filter("private"::equals).isPresent() && service.has("frontend")) {
      service.problem("frontend", "must be removed: a private agent has no URL");
    }
  }

  /** A number, or an object with prices by path. */
  private static Map<String, Object> price(Section service) {
    if (!service.isObject("price")) {
      return Map.of("satoshis", service.integer("price", 0, HIGHEST_PRICE).orElse(0));
    }
    var price = service.required("price");
    var paths = new ArrayList<Map<String, Object>>();
    var names = new ArrayList<String>();
    for (var entry : price.sections("paths")) {
      Stream.of("path", "satoshis")
          .filter(name -> !entry.has(name))
          .forEach(name -> entry.problem(name, "is missing"));
      int satoshis = entry.integer("satoshis", 0, HIGHEST_PRICE).orElse(0);
      entry
          .text("path")
          .ifPresent(
              path -> {
                names.add(path);
                paths.add(Map.of("path", path, "satoshis", satoshis));
              });
      entry.refuseTheRest();
    }
    check(price, "paths", names);
    int satoshis = price.integer("satoshis", 0, HIGHEST_PRICE).orElse(0);
    price.refuseTheRest();
    return Map.of("satoshis", satoshis, "paths", paths);
  }

  private static void check(Section section, String name, List<String> paths) {
    if (paths.size() > MOST_PATHS) {
      section.problem(name, "are %d; at most %d", paths.size(), MOST_PATHS);
    }
    if (paths.stream().distinct().count() < paths.size()) {
      section.problem(name, "must differ from each other");
    }
    paths.stream()
        .filter(path -> path.length() > LONGEST_PATH || !path.matches(Formats.URL_PATH))
        .forEach(
            path ->
                section.problem(
                    name,
                    "'%s' must be a path such as /webhooks, of at most %d characters, without *, ?, %% or '..'",
                    JsonPath.printable(path),
                    LONGEST_PATH));
  }
}
