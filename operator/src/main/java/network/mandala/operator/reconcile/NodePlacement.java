package network.mandala.operator.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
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
    pod(child)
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

  private static Optional<PodSpec> pod(HasMetadata child) {
    return Optional.ofNullable(
        switch (child) {
          case Deployment deployment -> deployment.getSpec().getTemplate().getSpec();
          case StatefulSet set -> set.getSpec().getTemplate().getSpec();
          case Job job -> job.getSpec().getTemplate().getSpec();
          case CronJob schedule ->
              schedule.getSpec().getJobTemplate().getSpec().getTemplate().getSpec();
          case Pod pod -> pod.getSpec();
          default -> null;
        });
  }

  private static Optional<String> projectOf(String namespace) {
    return namespace.startsWith(Namespaces.BUILDS_PREFIX)
        ? Optional.of(namespace.substring(Namespaces.BUILDS_PREFIX.length()))
        : Namespaces.projectOf(namespace);
  }
}
