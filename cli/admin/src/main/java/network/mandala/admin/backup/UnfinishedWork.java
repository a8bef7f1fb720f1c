package network.mandala.admin.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.agent.volume.DataPart;
import network.mandala.crds.agent.DatabaseAnnotations;
import network.mandala.crds.project.ProjectReason;
import network.mandala.kubernetes.tenant.OneOff;

/**
 * Ends what was under way when a backup was made. Nobody waits for it anymore, and it may have
 * finished since, so the operator must not take it up again.
 */
final class UnfinishedWork {
  private static final String RUNNING = "Running";

  private UnfinishedWork() {}

  /**
   * Changes the object, and returns notes for the provider.
   *
   * @param withVolumes the projects that get a claim back
   */
  static List<String> end(SavedObject object, Set<String> withVolumes) {
    if (object.kind() == ResourceKind.PROJECT && withVolumes.contains(object.name())) {
      return endReclaim(object);
    }
    if (object.kind() == ResourceKind.AGENT) {
      return Stream.concat(endRequests(object).stream(), noteReleaseCommands(object)).toList();
    }
    return object.kind() == ResourceKind.INFERENCE_JOB ? cancelIfRunning(object) : List.of();
  }

  /** The operator deletes every volume of a project in this state, whatever the time. */
  private static List<String> endReclaim(SavedObject project) {
    for (var condition : project.json().at("/status/conditions")) {
      if (condition.path("type").asText().equals("Funded")
          && condition.path("reason").asText().equals(ProjectReason.RECLAIMED.word())) {
        ((ObjectNode) condition)
            .put("reason", ProjectReason.BALANCE_EXHAUSTED.word())
            .put("message", "Suspended. Its volumes were restored from a backup.");
        return List.of(project.describe() + " gets its reclaimed volumes back, and is suspended");
      }
    }
    return List.of();
  }

  /** The operator marks such a run as failed, because its Job is not restored. */
  private static Stream<String> noteReleaseCommands(SavedObject agent) {
    return agent
        .json()
        .at("/status/releaseCommands")
        .valueStream()
        .filter(run -> run.path("state").asText().equals(RUNNING))
        .map(
            run ->
                "%s was running the command of release %s, which counts as failed: its work may be half done, and 'mandala agent restart' repeats it"
                    .formatted(agent.describe(), run.path("release").asText()));
  }

  private static List<String> endRequests(SavedObject agent) {
    if (!(agent.json().at("/metadata/annotations") instanceof ObjectNode annotations)) {
      return List.of();
    }
    annotations.properties().removeIf(it -> it.getKey().startsWith(OneOff.annotation("")));
    var notes = new ArrayList<String>();
    for (var part : DataPart.values()) {
      var engine = part.word();
      if (endRequest(agent, engine, "backup", DatabaseAnnotations.backup(engine))) {
        notes.add("%s loses its unfinished backup of %s".formatted(agent.describe(), engine));
      }
      endRequest(agent, engine, "deletion", DatabaseAnnotations.deleteBackup(engine));
      if (endRequest(agent, engine, "restore", DatabaseAnnotations.restore(engine))) {
        notes.add(
            "%s had an unfinished restore of %s, which is not repeated: its data may be partial"
                .formatted(agent.describe(), engine));
      }
    }
    return List.copyOf(notes);
  }

  /** Returns whether there was an unfinished request. */
  private static boolean endRequest(
      SavedObject agent, String engine, String task, String annotation) {
    var id = agent.annotation(annotation);
    var reported =
        agent
            .json()
            .at("/status/databases")
            .valueStream()
            .filter(database -> database.path("name").asText().equals(engine))
            .flatMap(database -> database.optional(task).stream())
            .findFirst();
    boolean isRunning =
        reported.filter(it -> it.path("state").asText().equals(RUNNING)).isPresent();
    boolean isKnown = reported.filter(it -> it.path("id").asText().equals(id)).isPresent();
    if (id.isEmpty() || (isKnown && !isRunning)) {
      return false;
    }
    agent.json().withObject("/metadata/annotations").remove(annotation);
    if (isRunning) {
      ((ObjectNode) reported.orElseThrow())
          .put("state", "Failed")
          .put("message", "A restore of the installation interrupted it. Ask for it again.");
    }
    return true;
  }

  /** Its holds and receipts are of its old UID, so it would start over and be charged again. */
  private static List<String> cancelIfRunning(SavedObject job) {
    if (!job.json().at("/status/phase").asText().equals(RUNNING)) {
      return List.of();
    }
    job.json().withObjectProperty("spec").put("cancel", true);
    return List.of(job.describe() + " was running, and is canceled");
  }
}
