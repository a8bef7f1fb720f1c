package network.mandala.admin.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.crds.project.Project;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.tenant.LogArchive;
import network.mandala.kubernetes.tenant.ProjectBlock;

/**
 * The stored times from which a period runs toward a deletion. Tenants can neither pay nor save
 * anything during an outage, so it counts toward none of them. Dates that limit access, such as
 * those of tokens, signers and jobs' deadlines, stay as they are.
 */
final class StoredTimes {
  private static final FieldManager RESTORE = new FieldManager("mandala-restore");

  private StoredTimes() {}

  /**
   * Restarts all periods that follow {@link ProjectBlock#periodsStart}: those of a suspension,
   * removed volumes, finished jobs and unpaid projects. This is the last write before the processes
   * start, because a restore can take hours, or rest for days.
   */
  static void restartPeriods(KubernetesClient client, Instant now) {
    var annotations =
        Map.of(ResourceAnnotations.RESTORED_AT, now.truncatedTo(ChronoUnit.SECONDS).toString());
    for (var project : client.resources(Project.class).list().getItems()) {
      RESTORE.annotate(client.resource(project), annotations);
    }
  }

  /**
   * Moves an object's times by the age of its backup. For suspensions and removed volumes, this is
   * all that the operator of an earlier release sees.
   */
  static void postpone(ObjectNode object, Duration age) {
    var kind = ResourceKind.of(object);
    if (kind == ResourceKind.PROJECT) {
      object
          .at("/status/conditions")
          .valueStream()
          .filter(condition -> condition.path("type").asText().equals("Funded"))
          .filter(condition -> condition.path("status").asText().equals("False"))
          .forEach(condition -> postpone(condition, "lastTransitionTime", age));
    } else if (kind == ResourceKind.AGENT) {
      object.at("/status/domains").forEach(domain -> postpone(domain, "missingSince", age));
    } else if (kind == ResourceKind.CLAIM) {
      postpone(object.at("/metadata/annotations"), ObjectAnnotations.KEPT_UNTIL, age);
    } else if (kind == ResourceKind.CONFIG_MAP
        && object.at("/metadata/name").asText().equals(LogArchive.NAME)) {
      postponeLogs(object.path("binaryData"), "", age);
      // The operator removes an entry by applying the others, so it must own the new keys.
      for (var manager : object.at("/metadata/managedFields")) {
        postponeLogs(manager.at("/fieldsV1/f:binaryData"), "f:", age);
      }
    }
  }

  private static void postpone(JsonNode holder, String field, Duration age) {
    try {
      var time = Instant.parse(holder.path(field).asText());
      ((ObjectNode) holder).put(field, time.plusSeconds(age.toSeconds()).toString());
    } catch (DateTimeParseException _) {
      // Without a valid date, nothing expires.
    }
  }

  /** The operator's mark on an unused image begins its period. Any other tag stays. */
  static String restartImageMark(String tag, Instant now) {
    return tag.replaceFirst(
        "^unneeded-[0-9]{1,12}(-[0-9a-f]{12})$", "unneeded-" + now.getEpochSecond() + "$1");
  }

  private static void postponeLogs(JsonNode node, String prefix, Duration age) {
    if (node instanceof ObjectNode entries) {
      var before = List.copyOf(entries.deepCopy().properties());
      entries.removeAll();
      for (var entry : before) {
        var key = entry.getKey();
        entries.set(
            key.startsWith(prefix)
                ? prefix + LogArchive.postponed(key.substring(prefix.length()), age)
                : key,
            entry.getValue());
      }
    }
  }
}
