package network.mandala.admin.install;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.admin.preflight.ChartValues;

/** How much of Mandala an installation has. */
enum InstallScope {
  /** What it takes to build and run an agent: a first start waits for nothing else. */
  FIRST_AGENT(
      List.of("operator", "builder"),
      List.of("debian:1"),
      Map.of(
          "activator", Map.of("enabled", false),
          "edge", Map.of("enabled", false),
          "billing", Map.of("prometheus", Map.of("url", "")),
          "prometheus", Map.of("enabled", false),
          "backup", Map.of("schedule", ""),
          "bridge", Map.of("enabled", false),
          "gateway", Map.of("enabled", false),
          "network", Map.of("enabled", false))),

  /** The same with the bridge, which serves the console. It needs none of the models' images. */
  CONSOLE(
      Stream.concat(FIRST_AGENT.images.stream(), Stream.of("bridge")).toList(),
      FIRST_AGENT.baseImages,
      withBridge(FIRST_AGENT.values)),

  ALL(
      List.of("operator", "builder", "activator", "billing", "bridge", "gateway", "runner"),
      List.of("debian:1"),
      Map.of()),

  /** A server makes only the images that Mandala needs to start, and pulls public ones. */
  SERVER(ALL.images, List.of("debian:1", "node:1", "mysql:9"), Map.of());

  private final List<String> images;
  private final List<String> baseImages;
  private final Map<String, Object> values;

  InstallScope(List<String> images, List<String> baseImages, Map<String, Object> values) {
    this.images = images;
    this.baseImages = baseImages;
    this.values = values;
  }

  private static Map<String, Object> withBridge(Map<String, Object> values) {
    var changed = new HashMap<>(values);
    changed.remove("bridge");
    return Map.copyOf(changed);
  }

  /**
   * The names of Mandala's images that this scope needs. The market's image takes minutes to
   * compile, so it is included only with {@code network.enabled}.
   */
  List<String> images(ChartValues given) {
    var needed = new ArrayList<>(images);
    boolean isWhole = this == ALL || this == SERVER;
    if (isWhole && given.at("network.enabled").asBoolean(false)) {
      needed.add("market");
    }
    // helm test runs in it too.
    if (isWhole) {
      needed.add("backup");
    }
    if (this == SERVER) {
      needed.addAll(OwnImages.GPU_IMAGES.keySet());
    }
    return needed;
  }

  /** The images of the cluster's start that the registry gets too. */
  List<String> baseImages() {
    return baseImages;
  }

  /** Values of the chart that leave out what is not part of it. */
  Map<String, Object> chartValues() {
    return values;
  }
}
