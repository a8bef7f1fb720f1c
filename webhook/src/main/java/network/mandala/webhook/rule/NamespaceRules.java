package network.mandala.webhook.rule;

import io.fabric8.kubernetes.api.model.Namespace;
import java.util.Optional;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Namespaces;

/** Workloads live in the namespace of a Project, and a Project takes nobody else's namespace. */
public final class NamespaceRules {
  private static final String MANAGED_BY = "app.kubernetes.io/managed-by";
  private static final String MANDALA = "mandala";

  private NamespaceRules() {}

  public static Violation noProject(String kind, String namespace) {
    return new Violation(
        "metadata.namespace",
        "Namespace %s does not belong to a Project. Create the %s in namespace %s<name> of a Project."
            .formatted(namespace, kind, Namespaces.PREFIX));
  }

  public static Violation deleting(String project) {
    return new Violation(
        "metadata.namespace",
        "Project %s is being deleted, with everything in it. Use another project."
            .formatted(project));
  }

  /** Whether the labels of a namespace hand it to the project, which need not exist yet. */
  public static boolean isLabeledFor(Namespace namespace, String project) {
    var labels = namespace.getMetadata().getLabels();
    return labels != null
        && MANDALA.equals(labels.get(MANAGED_BY))
        && project.equals(labels.get(LabelKeys.PROJECT));
  }

  /** The console's host would be the parent of such a project's hosts. */
  public static Optional<Violation> reserved(String project) {
    return project.equals("console")
        ? Optional.of(
            new Violation(
                "metadata.name",
                "The name console is reserved for the browser console. Choose another name."))
        : Optional.empty();
  }

  public static Violation taken(String project) {
    return new Violation(
        "metadata.name",
        "Namespace %s exists and does not belong to this project. Delete it, or rename the project. To adopt it, add the labels %s=%s and %s=%s; it will then be deleted with the project."
            .formatted(
                Namespaces.ofProject(project), MANAGED_BY, MANDALA, LabelKeys.PROJECT, project));
  }
}
