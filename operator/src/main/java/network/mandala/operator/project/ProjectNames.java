package network.mandala.operator.project;

import network.mandala.crds.project.Namespaces;

/** The names that belong to a project. */
public final class ProjectNames {

  private static final String BUILDS_PREFIX = Namespaces.BUILDS_PREFIX;

  /** The ServiceAccount of all pods in a project. */
  public static final String SERVICE_ACCOUNT = "agent";

  /** ConfigMap with the trust bundle, key {@link #TRUST_KEY}; absent when none is configured. */
  public static final String TRUST = "mandala-trust";

  public static final String TRUST_KEY = "ca.crt";

  /** Secret with which kubelets pull. */
  public static final String PULL_SECRET = "mandala-registry-pull";

  /** Secret with which sources are pushed: keys host, username, password. */
  public static final String PUSH_SECRET = "mandala-registry-push";

  static final String PUSH_GRANT_KEY = "password";

  private ProjectNames() {}

  /**
   * The namespace for Dockerfile builds. They run as root in a user namespace, which the project's
   * own namespace forbids.
   */
  public static String buildsOf(String project) {
    return BUILDS_PREFIX + project;
  }

  /** Maps a build namespace to its project's namespace. Any other maps to itself. */
  public static String homeOf(String namespace) {
    return namespace.startsWith(BUILDS_PREFIX)
        ? Namespaces.ofProject(namespace.substring(BUILDS_PREFIX.length()))
        : namespace;
  }
}
