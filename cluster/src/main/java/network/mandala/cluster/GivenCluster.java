package network.mandala.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A cluster that somebody else runs. How it is reached is in the values of its installation, or in
 * the variables MANDALA_DOMAIN, MANDALA_INGRESS_SCHEME, MANDALA_INGRESS_PORT,
 * MANDALA_INGRESS_NAMESPACE and MANDALA_REGISTRY.
 *
 * @param kubeconfig a file whose current context is that of the cluster
 */
record GivenCluster(GivenClusterProvider source, Path kubeconfig) implements Cluster {

  /** The file of KUBECONFIG when it says the same, else one of our own. */
  static Path fileOf(KubeconfigContext context, Map<String, String> environment) {
    var files = Kubeconfig.variable(environment);
    if (files.size() == 1 && Kubeconfig.read(files).isCurrent(context.name())) {
      return files.getFirst();
    }
    return context.writeInto(configFolder(environment).resolve("contexts"));
  }

  /** Where the command line keeps a person's keys too, as the XDG base directories say it. */
  private static Path configFolder(Map<String, String> environment) {
    var base = environment.getOrDefault("XDG_CONFIG_HOME", "");
    var home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    return (base.startsWith("/") ? Path.of(base) : Path.of(home, ".config")).resolve("mandala");
  }

  @Override
  public String provider() {
    return source.name();
  }

  @Override
  public boolean isGiven() {
    return true;
  }

  @Override
  public ClusterFacts facts() {
    var environment = source.environment();
    var port = environment.getOrDefault("MANDALA_INGRESS_PORT", "0");
    var scheme = environment.containsKey("MANDALA_INGRESS_PORT") ? "http" : "";
    try {
      return new ClusterFacts(
          environment.getOrDefault("MANDALA_DOMAIN", ""),
          environment.getOrDefault("MANDALA_INGRESS_SCHEME", scheme),
          Integer.parseInt(port),
          0,
          environment.getOrDefault("MANDALA_INGRESS_NAMESPACE", ""),
          environment.getOrDefault("MANDALA_REGISTRY", ""),
          false,
          false,
          false);
    } catch (NumberFormatException e) {
      throw new ClusterException(
          "MANDALA_INGRESS_PORT must be a port number, it is '" + port + "'", e);
    }
  }

  @Override
  public List<Path> baseImages() {
    return List.of();
  }

  @Override
  public void importImages(List<Path> archives, Progress progress) {
    throw new ClusterException(
        "the nodes of a given cluster pull their images: push them to a registry and name it in the chart's values");
  }

  @Override
  public void pushImages(List<String> references, RegistryLogin login, Progress progress) {
    progress.say("cluster: given, so its registry is filled by whoever runs it");
  }

  @Override
  public ClusterStatus status() {
    return switch (source.availability()) {
      case Availability.Available(String what) -> new ClusterStatus(true, List.of(what));
      case Availability.Unavailable(String reason) -> new ClusterStatus(false, List.of(reason));
    };
  }

  @Override
  public void stop(Progress progress) {
    progress.say("cluster: given, so it is left as it is");
  }
}
