package network.mandala.crds.project;

import java.util.Optional;

/** Maps between a Project's name and the name of its namespace. */
public final class Namespaces {
  public static final String PREFIX = "mandala-project-";

  /** Of the namespaces in which a project's Dockerfiles and buildpacks run. */
  public static final String BUILDS_PREFIX = "mandala-build-";

  private Namespaces() {}

  public static String ofProject(String project) {
    return PREFIX + project;
  }

  /** Empty if the namespace is not named for a project. */
  public static Optional<String> projectOf(String namespace) {
    return namespace.startsWith(PREFIX)
        ? Optional.of(namespace.substring(PREFIX.length()))
        : Optional.empty();
  }
}
