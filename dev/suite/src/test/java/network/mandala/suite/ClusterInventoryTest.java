package network.mandala.suite;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;
import network.mandala.crds.project.Project;
import network.mandala.crds.runner.Runner;
import org.junit.jupiter.api.Test;

class ClusterInventoryTest {
  @Test
  void whatIsNewAndNotBeingDeletedFailsTheRun() {
    var demo = named(new Project(), null, "demo");
    var ending = named(new Project(), null, "ending");
    ending.getMetadata().setDeletionTimestamp("2026-01-01T00:00:00Z");
    var after =
        ClusterInventory.of(
            List.of(
                demo,
                ending,
                named(new Project(), null, Project.CANARY),
                named(new Runner(), "mandala-project-ending", "tiny"),
                named(new Runner(), "mandala-project-demo", "tiny"),
                named(new Project(), null, "shop"),
                named(new Node(), null, "worker")));

    assertThatThrownBy(() -> after.requireNothingAddedSince(ClusterInventory.of(List.of(demo))))
        .hasMessageEndingWith(": Runner mandala-project-demo/tiny, Project shop, Node worker");
  }

  private static HasMetadata named(HasMetadata resource, String namespace, String name) {
    resource.setMetadata(new ObjectMetaBuilder().withNamespace(namespace).withName(name).build());
    return resource;
  }
}
