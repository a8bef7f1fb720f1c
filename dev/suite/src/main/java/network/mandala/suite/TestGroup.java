package network.mandala.suite;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** One entry of {@code tests/groups.yaml}, which explains the fields. The script may be empty. */
record TestGroup(
    String name,
    String about,
    int minutes,
    List<String> sources,
    List<String> classes,
    String script,
    List<String> prepare,
    ClusterUse cluster,
    List<String> images,
    List<String> reads) {

  /** What a group does with the cluster. */
  enum ClusterUse {
    NONE,
    INSTALLED,
    REPLACED
  }

  TestGroup {
    sources = List.copyOf(sources);
    classes = Objects.requireNonNullElse(classes, List.of());
    script = Objects.requireNonNullElse(script, "");
    prepare = Objects.requireNonNullElse(prepare, List.of());
    cluster = Objects.requireNonNullElse(cluster, ClusterUse.NONE);
    images = Objects.requireNonNullElse(images, List.of());
    reads = Objects.requireNonNullElse(reads, List.of());
  }

  /** A unit test matches only a pattern that ends as its name does. */
  boolean matches(TestClass test) {
    return classes.stream()
        .filter(pattern -> test.needsServers() || (test.isUnitTest() && pattern.endsWith("Test")))
        .anyMatch(pattern -> Globs.matches("network.mandala." + pattern, test.name()));
  }

  /** Its script without the arguments. */
  Optional<String> scriptFile() {
    return script.isEmpty() ? Optional.empty() : Optional.of(script.replaceFirst(" .*", ""));
  }

  boolean isCore() {
    return name.equals("core");
  }

  /** The core also has the unit tests. */
  boolean hasOnlyClasses() {
    return script.isEmpty() && !isCore();
  }

  boolean needsLocalCluster() {
    return !script.isEmpty() && cluster != ClusterUse.NONE;
  }
}
