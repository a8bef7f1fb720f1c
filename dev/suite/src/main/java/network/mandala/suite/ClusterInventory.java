package network.mandala.suite;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.ArrayList;
import java.util.List;
import network.mandala.admin.install.Installation;
import network.mandala.cluster.Cluster;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.runner.Runner;
import network.mandala.terminal.Failure;

/** The projects, runners and nodes of a cluster. A test that leaves one changes later tests. */
record ClusterInventory(List<String> names) {
  static ClusterInventory load(Cluster cluster) {
    try (var client = Installation.client(cluster)) {
      var all = new ArrayList<HasMetadata>(client.nodes().list().getItems());
      all.addAll(client.resources(Project.class).list().getItems());
      all.addAll(client.resources(Runner.class).inAnyNamespace().list().getItems());
      return of(all);
    } catch (KubernetesClientException e) {
      throw new Failure("the cluster does not list its resources: " + e.getMessage(), e);
    }
  }

  /**
   * What is being deleted does not count, and neither does a runner of such a project. The operator
   * creates its canary by itself.
   */
  static ClusterInventory of(List<? extends HasMetadata> resources) {
    var endingNamespaces =
        resources.stream()
            .filter(resource -> resource instanceof Project && resource.isMarkedForDeletion())
            .map(project -> Namespaces.PREFIX + project.getMetadata().getName())
            .toList();
    return new ClusterInventory(
        resources.stream()
            .filter(resource -> !resource.getMetadata().getName().equals(Project.CANARY))
            .filter(resource -> !resource.isMarkedForDeletion())
            .filter(resource -> !endingNamespaces.contains(resource.getMetadata().getNamespace()))
            .map(resource -> resource.getKind() + " " + Cache.metaNamespaceKeyFunc(resource))
            .toList());
  }

  void requireNothingAddedSince(ClusterInventory before) {
    var added = names.stream().filter(name -> !before.names.contains(name)).toList();
    if (!added.isEmpty()) {
      throw new Failure(
          "the tests left these on the cluster, and must delete them: " + String.join(", ", added));
    }
  }
}
