package network.mandala.admin.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.kubernetes.tenant.LogArchive;
import network.mandala.kubernetes.tenant.ProjectCopy;
import network.mandala.tenant.service.archive.ExportKeys;
import network.mandala.terminal.Failure;

/**
 * Chooses between the objects of a full backup and those of a later one, which has no images or
 * volumes. What needs those comes from the full backup. What exists, and who may use it, comes from
 * the later one. Pure.
 */
final class BackupMerge {
  /**
   * No volume depends on these. The old secret of a webhook or a bucket may have been replaced as
   * leaked.
   */
  private static final Set<String> NEWEST_NAMES =
      Set.of("mandala-git-webhook", ExportKeys.SECRET, LogArchive.NAME);

  /** The operator writes these anew when it starts. */
  private static final Set<String> REWRITTEN_NAMES =
      Set.of("mandala-registry-push", "mandala-registry-pull", ProjectCopy.NAME);

  private final Map<String, SavedObject> fullByUid;
  private final Map<String, SavedObject> laterByUid;
  private final Map<String, SavedObject> laterByName;
  private final Set<String> keptProjects;
  private final Map<String, SavedObject> chosenByName = new LinkedHashMap<>();
  private final Set<String> chosenUids = new HashSet<>();
  private final Set<String> deletedProjects = new TreeSet<>();
  private final List<String> notes = new ArrayList<>();

  private BackupMerge(List<SavedObject> full, List<SavedObject> later, Set<String> keptProjects) {
    fullByUid = index(full, SavedObject::uid);
    laterByUid = index(later, SavedObject::uid);
    laterByName = index(later, SavedObject::describe);
    this.keptProjects = keptProjects;
  }

  /**
   * @param keptProjects deleted ones that are restored all the same, with a block
   * @throws Failure if one of those was not deleted, or another project has its name
   */
  static RestorePlan plan(
      List<SavedObject> full, List<SavedObject> later, Set<String> keptProjects) {
    var merge = new BackupMerge(full, later, keptProjects);
    merge.requireKeptProjectsAreDeleted(full);
    full.forEach(merge::considerFull);
    later.forEach(merge::considerLater);
    return RestorePlan.of(
        List.copyOf(merge.chosenByName.values()), merge.deletedProjects, merge.notes);
  }

  private void requireKeptProjectsAreDeleted(List<SavedObject> full) {
    var fullByName = index(full, SavedObject::describe);
    for (var project : keptProjects) {
      var name = ResourceKind.PROJECT.kind() + " " + project;
      if (!fullByName.containsKey(name) || laterByName.containsKey(name)) {
        throw new Failure(
            "nothing was restored: --keep-deleted takes a project that the full backup has, and whose name is free in the later one; %s is none"
                .formatted(project));
      }
    }
  }

  private void considerFull(SavedObject object) {
    if (keptProjects.contains(object.project())) {
      keepDeleted(object);
    } else if (object.kind() == ResourceKind.PROJECT && !laterByUid.containsKey(object.uid())) {
      deletedProjects.add(object.name());
      note(object, "is left out with its images and volumes: it was deleted after the full backup");
    } else if (!deletedProjects.contains(object.project())) {
      if (!comesFromLater(object)) {
        considerWorkloadOrData(object);
      } else if (!laterByName.containsKey(object.describe()) && belongsToNoWorkload(object)) {
        note(object, "is left out: it was deleted after the full backup");
      }
    }
  }

  private void considerWorkloadOrData(SavedObject object) {
    var newer = laterByUid.get(object.uid());
    if (newer == null && object.kind().isCustom()) {
      note(object, "is left out: it was deleted after the full backup");
    } else if (newer == null && object.kind() == ResourceKind.CLAIM && !isStillNeeded(object)) {
      note(object, "is left out with its volume: it was deleted after the full backup");
    } else if (newer != null && object.kind().isCustom()) {
      var merged = NewerSettings.merge(withoutDeletedOwners(object), newer);
      choose(merged.object());
      merged.notes().forEach(text -> note(object, text));
    } else if (newer != null && object.kind() == ResourceKind.CLAIM) {
      choose(withoutDeletedOwners(object));
      if (!isRemoved(object) && !hasAgent(object)) {
        note(object, "is kept as removed data, because its agent is not restored");
      }
    } else if (hasOwners(object)) {
      choose(object);
      noteOlderValues(object);
    }
  }

  private void considerLater(SavedObject object) {
    boolean isNew = !fullByUid.containsKey(object.uid());
    if (comesFromLater(object) || isAddition(object)) {
      if (hasOwners(object)) {
        choose(object);
      } else {
        note(object, "is left out with its owner");
      }
      if (object.kind() == ResourceKind.PROJECT) {
        noteProject(object);
      } else if (object.kind() == ResourceKind.INFERENCE_JOB) {
        noteLostOutput(object);
      }
    } else if (isNew && (object.kind().isCustom() || object.kind() == ResourceKind.CLAIM)) {
      note(object, "is left out: it is newer than the backup of images and volumes");
    }
  }

  private static boolean comesFromLater(SavedObject object) {
    return switch (object.kind()) {
      // A job that has finished since must not run again.
      case PROJECT, INFERENCE_JOB, SERVICE_ACCOUNT, ROLE, ROLE_BINDING -> true;
      case SECRET, CONFIG_MAP ->
          NEWEST_NAMES.contains(object.name())
              || object.owners().stream().anyMatch(owner -> is(ResourceKind.INFERENCE_JOB, owner));
      case NAMESPACE, AGENT, SPORE, RUNNER, REVISION, CLAIM -> false;
    };
  }

  /** It replaces nothing and is no workload's, such as the key that the bridge made and funded. */
  private boolean isAddition(SavedObject object) {
    return Set.of(ResourceKind.NAMESPACE, ResourceKind.SECRET, ResourceKind.CONFIG_MAP)
            .contains(object.kind())
        && !chosenByName.containsKey(object.describe())
        && belongsToNoWorkload(object);
  }

  /** A deleted claim comes back if a restored workload mounts it. */
  private boolean isStillNeeded(SavedObject claim) {
    return hasOwners(claim) && !isRemoved(claim) && hasAgent(claim);
  }

  private static boolean isRemoved(SavedObject claim) {
    return !claim.annotation(ObjectAnnotations.REMOVED_AT).isEmpty();
  }

  /** True also for a claim that is no agent's. */
  private boolean hasAgent(SavedObject claim) {
    var agent = claim.label(LabelKeys.AGENT);
    return agent.isEmpty()
        || chosenByName.containsKey(
            "%s %s/%s".formatted(ResourceKind.AGENT.kind(), claim.namespace(), agent));
  }

  /** Nobody knows who its last members were, so nobody gets in before the provider has looked. */
  private void keepDeleted(SavedObject object) {
    if (object.kind() == ResourceKind.PROJECT) {
      var blocked = object.copy();
      // Another project may have had its name since, and left audit records.
      blocked.json().withObject("/metadata").remove("creationTimestamp");
      blocked
          .json()
          .withObject("/spec/block")
          .put("reason", "It was deleted, and has been restored from an earlier backup.");
      choose(blocked);
      note(object, "was deleted after the full backup, and comes back blocked");
    } else if (object.kind() == ResourceKind.ROLE_BINDING) {
      note(object, "is left out, because its project was deleted");
    } else {
      choose(object);
    }
  }

  private void noteProject(SavedObject project) {
    var older = fullByUid.get(project.uid());
    if (older == null) {
      note(project, "is newer than the full backup, and comes back without workloads");
      return;
    }
    var changed = NewerSettings.differences(older.json(), project.json());
    if (!changed.isEmpty()) {
      note(project, "takes %s from the later backup".formatted(String.join(", ", changed)));
    }
  }

  private void noteLostOutput(SavedObject job) {
    var pointer = "/status/output/artifact";
    var older = fullByUid.get(job.uid());
    if (job.json().at(pointer).isTextual()
        && (older == null || older.json().at(pointer).isMissingNode())) {
      note(job, "loses its output, which is newer than the backup of the registry");
    }
  }

  private void noteOlderValues(SavedObject object) {
    var newer = laterByName.get(object.describe());
    if (Set.of(ResourceKind.SECRET, ResourceKind.CONFIG_MAP).contains(object.kind())
        && belongsToNoWorkload(object)
        && !REWRITTEN_NAMES.contains(object.name())
        && (newer == null || !newer.json().path("data").equals(object.json().path("data")))) {
      note(object, "was changed or deleted after the full backup, and has its earlier values");
    }
  }

  private static boolean belongsToNoWorkload(SavedObject object) {
    return object.label(LabelKeys.AGENT).isEmpty()
        && object.owners().stream().allMatch(owner -> is(ResourceKind.PROJECT, owner));
  }

  private boolean hasOwners(SavedObject object) {
    return object.owners().stream().allMatch(owner -> isRestored(owner.path("uid").asText()));
  }

  /** Projects are chosen last, with the other objects of the later backup. */
  private boolean isRestored(String uid) {
    return chosenUids.contains(uid)
        || (laterByUid.containsKey(uid) && laterByUid.get(uid).kind() == ResourceKind.PROJECT);
  }

  /** For an object that has outlived them, as after {@code kubectl delete --cascade=orphan}. */
  private SavedObject withoutDeletedOwners(SavedObject object) {
    var copy = object.copy();
    if (copy.json().at("/metadata/ownerReferences") instanceof ArrayNode owners) {
      owners.removeIf(owner -> !isRestored(owner.path("uid").asText()));
    }
    return copy;
  }

  private static boolean is(ResourceKind kind, JsonNode owner) {
    return owner.path("kind").asText().equals(kind.kind());
  }

  private void choose(SavedObject object) {
    chosenByName.put(object.describe(), object);
    chosenUids.add(object.uid());
  }

  private void note(SavedObject object, String text) {
    notes.add(object.describe() + " " + text);
  }

  private static Map<String, SavedObject> index(
      List<SavedObject> objects, Function<SavedObject, String> key) {
    return objects.stream().collect(Collectors.toMap(key, object -> object, (first, _) -> first));
  }
}
