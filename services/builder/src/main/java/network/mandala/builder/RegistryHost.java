package network.mandala.builder;

/** Where a registry answers. */
final class RegistryHost {
  private static final String DOCKER_HUB = "docker.io";
  private static final String DOCKER_HUB_REGISTRY = "registry-1.docker.io";

  private RegistryHost() {}

  /** Docker Hub answers at another host than it is named by. */
  static String of(String name) {
    return name.equals(DOCKER_HUB) ? DOCKER_HUB_REGISTRY : name;
  }
}
