package network.mandala.kubernetes.tenant;

import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Project;
import network.mandala.kubernetes.FieldManager;

/** Reads and writes {@link ResourceAnnotations#PRUNE}. */
public final class PruneRequest {
  private PruneRequest() {}

  public static Optional<String> find(Project project) {
    return Optional.ofNullable(project.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(ResourceAnnotations.PRUNE));
  }

  public static void add(FieldManager manager, Resource<Project> project, Instant now) {
    manager.annotate(project, Map.of(ResourceAnnotations.PRUNE, now.toString()));
  }

  public static void remove(FieldManager manager, Resource<Project> project) {
    manager.annotate(project, Collections.singletonMap(ResourceAnnotations.PRUNE, null));
  }
}
