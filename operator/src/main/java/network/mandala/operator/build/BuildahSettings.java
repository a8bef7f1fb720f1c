package network.mandala.operator.build;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.operator.registry.PullSecret;

/** The configuration files of buildah. */
final class BuildahSettings {

  static final String AUTHENTICATION = "auth.json";
  static final String REGISTRIES = "registries.conf";
  static final String CONTAINERS = "containers.conf";

  /**
   * Variables for RUN steps, never stored in the image. The script passes them as arguments,
   * because buildah ignores configured variables when it builds.
   */
  static final String VARIABLES = "variables";

  /** Keys of the Secret of the build that the tenant's code may read. */
  static final List<String> FILES = List.of(AUTHENTICATION, REGISTRIES, CONTAINERS, VARIABLES);

  private BuildahSettings() {}

  /**
   * @param host of the registry
   * @param pullGrant may pull base images and nothing else: the tenant's code reads it
   */
  static Map<String, String> files(
      String project, String host, String pullGrant, BuildLimits limits) {
    var files = new TreeMap<String, String>();
    files.put(AUTHENTICATION, PullSecret.dockerConfigJson(host, project, pullGrant));
    files.put(REGISTRIES, registries(host, limits.insecureRegistry()) + mirrors(host, limits));
    files.put(CONTAINERS, containers(limits));
    files.put(VARIABLES, BuildVariables.lines(limits, Map.of()));
    return files;
  }

  /** Short names resolve in the installation's registry first, then on Docker Hub. */
  private static String registries(String host, boolean insecure) {
    return """
    unqualified-search-registries = [%1$s, "docker.io"]
    short-name-mode = "disabled"

    [[registry]]
    location = %1$s
    insecure = %2$s
    """
        .formatted(quoted(host), insecure);
  }

  /** Buildah asks the registry itself for what a mirror lacks. */
  private static String mirrors(String host, BuildLimits limits) {
    var mirror = limits.dockerfiles().imageMirror();
    if (mirror.isEmpty()) {
      return "";
    }
    boolean insecure = limits.insecureRegistry() && (mirror + "/").startsWith(host + "/");
    return Stream.of("docker.io", "quay.io")
        .map(
            registry ->
                """

                [[registry]]
                location = %s

                [[registry.mirror]]
                location = %s
                insecure = %s
                """
                    .formatted(quoted(registry), quoted(mirror + "/" + registry), insecure))
        .collect(Collectors.joining());
  }

  private static String containers(BuildLimits limits) {
    return """
    [containers]
    volumes = %s

    [engine]
    helper_binaries_dir = ["/storage/helpers"]
    """
        .formatted(list(limits.trustBundle() ? List.of("/trust:/trust:ro") : List.of()));
  }

  private static String list(List<String> texts) {
    return texts.stream().map(BuildahSettings::quoted).collect(Collectors.joining(", ", "[", "]"));
  }

  /** A basic string of TOML. */
  private static String quoted(String text) {
    var quoted = new StringBuilder("\"");
    text.chars()
        .forEach(
            c -> {
              if (c == '"' || c == '\\') {
                quoted.append('\\').append((char) c);
              } else if (c < ' ' || c == 0x7f) {
                quoted.append("\\u%04x".formatted(c));
              } else {
                quoted.append((char) c);
              }
            });
    return quoted.append('"').toString();
  }
}
