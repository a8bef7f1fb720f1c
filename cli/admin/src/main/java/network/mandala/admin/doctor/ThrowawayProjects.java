package network.mandala.admin.doctor;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Project;
import network.mandala.kubernetes.FieldManager;
import network.mandala.ledger.project.DoctorProjects;
import network.mandala.runtime.Pause;

/**
 * Creates and deletes the projects of a run. Each carries a heartbeat, by which a later run tells a
 * killed run's projects from those of one that still works. Thread-safe.
 */
final class ThrowawayProjects {
  private static final int MISSED_BEATS = 4;

  private final KubernetesClient client;
  private final InstantSource clock;
  private final Duration beat;
  private final List<String> own = new CopyOnWriteArrayList<>();
  private final List<String> abandoned = new CopyOnWriteArrayList<>();
  private volatile boolean ended;

  ThrowawayProjects(KubernetesClient client, InstantSource clock, Duration beat) {
    this.client = client;
    this.clock = clock;
    this.beat = beat;
  }

  /** Returns its name. */
  synchronized String create(Map<String, Object> spec, List<OwnerReference> owners) {
    if (ended) {
      throw new CheckFailed("Interrupted.", "Run it again.");
    }
    var name = DoctorProjects.PREFIX + "%08x".formatted(ThreadLocalRandom.current().nextInt());
    var metadata =
        Map.of("name", name, "labels", Map.of(LabelKeys.DOCTOR, "true"), "ownerReferences", owners);
    // Before the request, whose answer may be lost.
    own.add(name);
    client
        .resource(
            client
                .getKubernetesSerialization()
                .convertValue(Map.of("metadata", metadata, "spec", spec), Project.class))
        .create();
    Thread.ofVirtual().name("heartbeat").start(() -> beat(name));
    return name;
  }

  private void beat(String name) {
    while (Pause.sleep(beat) && !ended) {
      try {
        FieldManager.CLI.annotate(
            client.resources(Project.class).withName(name),
            Map.of(ResourceAnnotations.DOCTOR_HEARTBEAT, clock.instant().toString()));
      } catch (KubernetesClientException reportedByTheChecks) {
        // The next beat tries again.
      }
    }
  }

  /** Watches heartbeats instead of reading their time, so clocks may differ. Returns the names. */
  List<String> deleteAbandoned() {
    var before = labeled();
    if (before.stream().anyMatch(project -> !project.isMarkedForDeletion())
        && Pause.sleep(beat.multipliedBy(MISSED_BEATS))) {
      for (var project : labeled()) {
        if (before.stream().anyMatch(earlier -> hasSameBeat(earlier, project))) {
          client.resource(project).delete();
          abandoned.add(project.getMetadata().getName());
        }
      }
    }
    return List.copyOf(abandoned);
  }

  private static boolean hasSameBeat(Project earlier, Project later) {
    return earlier.getMetadata().getUid().equals(later.getMetadata().getUid())
        && Objects.equals(
            earlier.getMetadata().getAnnotations().get(ResourceAnnotations.DOCTOR_HEARTBEAT),
            later.getMetadata().getAnnotations().get(ResourceAnnotations.DOCTOR_HEARTBEAT));
  }

  /** The operator removes all that a project holds, also after this process has ended. */
  synchronized void deleteOwn() {
    ended = true;
    own.forEach(this::delete);
  }

  void delete(String name) {
    client.resources(Project.class).withName(name).delete();
  }

  /** Passes when the deleted projects are gone. */
  Verdict removal() {
    var deleted = new ArrayList<>(own);
    deleted.addAll(abandoned);
    return labeled().stream()
        .filter(project -> deleted.contains(project.getMetadata().getName()))
        .findFirst()
        .<Verdict>map(ThrowawayProjects::remaining)
        .orElseGet(
            () ->
                new Verdict.Passed(
                    abandoned.isEmpty()
                        ? "nothing is left"
                        : "nothing is left, nor of an earlier run: "
                            + String.join(", ", abandoned)));
  }

  private static Verdict remaining(Project project) {
    var conditions = project.getStatus() == null ? null : project.getStatus().conditions();
    return new Verdict.Pending(
        "Project %s is not gone yet. %s"
            .formatted(
                project.getMetadata().getName(),
                StatusConditions.find(Objects.requireNonNullElse(conditions, List.of()), "Ready")
                    .filter(ready -> !"True".equals(ready.getStatus()))
                    .map(StatusConditions::describe)
                    .orElse(""))
            .strip(),
        "The operator goes on deleting it. That needs the ledger, a registry that allows deletes, and healthy API services.",
        Verdict.UNTIL_TIMEOUT);
  }

  private List<Project> labeled() {
    return client.resources(Project.class).withLabel(LabelKeys.DOCTOR).list().getItems().stream()
        .filter(project -> project.getMetadata().getName().startsWith(DoctorProjects.PREFIX))
        .toList();
  }
}
