package network.mandala.operator.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;

/** Confines the pods of every workload to the nodes that its project's spec.isolation names. */
final class NodePlacement {
  private NodePlacement() {}

  /**
   * @param projects by name; asked only for a workload in a project's namespace
   */
  static void confine(HasMetadata child, Function<String, Optional<Project>> projects) {
    PodTemplates.find(child)
        .map(PodTemplateSpec::getSpec)
        .ifPresent(
            pod ->
                projectOf(child.getMetadata().getNamespace())
                    .flatMap(projects)
                    .map(Project::getSpec)
                    .map(spec -> spec.isolation().nodeSelector())
                    .filter(labels -> !labels.isEmpty())
                    .ifPresent(
                        labels -> {
                          var selector = new TreeMap<>(pod.getNodeSelector());
                          selector.putAll(labels);
                          pod.setNodeSelector(selector);
                        }));
  }

  static Optional<String> projectOf(String namespace) {
    return namespace.startsWith(Namespaces.BUILDS_PREFIX)
        ? Optional.of(namespace.substring(Namespaces.BUILDS_PREFIX.length()))
        : Namespaces.projectOf(namespace);
  }
}
