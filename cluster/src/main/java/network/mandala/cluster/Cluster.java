package network.mandala.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A running Kubernetes cluster, wherever it came from. Its methods may be called from any thread,
 * one at a time.
 */
public interface Cluster {

  /** The name of the provider it came from. */
  String provider();

  /** Whether somebody else runs it: it is neither started nor stopped here. */
  boolean isGiven();

  /** A file with an administrator's access to it. */
  Path kubeconfig();

  /** How its parts are reached. */
  ClusterFacts facts();

  /**
   * The archives (OCI layouts in tar files) of the images that agents are built on, made for this
   * machine. Empty when the cluster takes them from a registry of its own.
   */
  List<Path> baseImages();

  /** Values of the chart that hold for this cluster alone. */
  default Map<String, Object> chartValues() {
    return Map.of();
  }

  /**
   * Gives images to the nodes as if they had been pulled. Images that the nodes have already cost
   * nothing.
   *
   * @throws ClusterException when the nodes of this cluster only pull, see {@link
   *     ClusterFacts#importsImages()}
   */
  void importImages(List<Path> archives, Progress progress);

  /**
   * Copies images that the nodes have into the registry of {@link #facts()}, unless it has them
   * already.
   */
  void pushImages(List<String> references, RegistryLogin login, Progress progress);

  /** Adds Prometheus, which billing needs, where the cluster starts without it. */
  default void addPrometheus(Progress progress) {}

  /** Adds metrics-server, which autoscaling needs, where the cluster starts without it. */
  default void addMetricsServer(Progress progress) {}

  /**
   * Adds nodes until there are so many.
   *
   * @throws ClusterException when it has more, or is not the local cluster
   */
  default void growTo(int nodes, Progress progress) {
    throw new ClusterException(
        "only the local cluster gets its nodes from this command: leave out --nodes");
  }

  /** Whether images of languages and databases are made on this machine when first wanted. */
  default boolean makesImages() {
    return false;
  }

  /**
   * Puts images into the nodes and the registry, and makes them if they are missing. Quick where
   * they are there. Does nothing unless the cluster {@link #makesImages}.
   *
   * @param images such as {@code python:3.13} or {@code redis:8}
   */
  default void provideImages(List<String> images, Progress progress) {}

  /** Looks at the cluster; one line per part, for a person. */
  ClusterStatus status();

  /** Ends the cluster with all that it holds. One that {@link #isGiven()} is left as it is. */
  void stop(Progress progress);
}
