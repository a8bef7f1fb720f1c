package network.mandala.tenant.service.settings;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import network.mandala.agent.volume.DataPart;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.DatabaseBackup;

/**
 * What a change of settings does to the backups of one database. Pure.
 *
 * @param before the database's section; missing for a new one
 */
public record BackupChange(DataPart part, JsonNode before, JsonNode after) {
  /** A database's Job reports no more, however many there are. */
  private static final int MOST_LISTED = 60;

  List<String> notes(String agent) {
    var notes = new ArrayList<String>();
    if (!after.has("backup") && (before.has("backup") || before.isMissingNode())) {
      notes.add(
          "%s gets no scheduled backups; %s.backup={} makes nightly ones"
              .formatted(part.word(), part.path()));
    }
    if (!before.isMissingNode() && keep(after) < keep(before)) {
      notes.add(
          "the next backup of %s deletes all but the newest %d"
              .formatted(part.word(), keep(after)));
    }
    if (!bucket(after).isEmpty() && !bucket(after).equals(bucket(before))) {
      notes.add(
          "keep a copy of the bucket's settings, and try them: mandala database backup %s %s"
              .formatted(agent, part.word()));
      if (!bucket(before).isEmpty()) {
        notes.add("earlier copies in the bucket open only with their own ENCRYPTION_KEY");
      }
    }
    return notes;
  }

  /** What the agent would lose, each as the object of a sentence. */
  public List<String> losses(Agent agent) {
    var losses = new ArrayList<String>();
    if (keep(after) < keep(before) && mayHaveMore(agent, keep(after))) {
      losses.add(
          "all but the newest %d backups of %s with the next one (%s.backup.keep is %d now)"
              .formatted(keep(after), part.word(), part.path(), keep(before)));
    }
    if (!bucket(before).isEmpty() && bucket(after).isEmpty()) {
      losses.add(
          "the settings of the bucket for %s, with the key that opens its copies"
              .formatted(part.word()));
    }
    return losses;
  }

  private boolean mayHaveMore(Agent agent, int count) {
    return agent.getStatus() != null
        && agent.getStatus().databases().stream()
            .filter(database -> database.name().equals(part.word()))
            .map(database -> database.backups().size())
            .anyMatch(listed -> listed > count || listed >= MOST_LISTED);
  }

  /** The default also holds for manual backups of a database without a schedule. */
  private static int keep(JsonNode database) {
    return database.at("/backup/keep").asInt(DatabaseBackup.standard().keep());
  }

  private static String bucket(JsonNode database) {
    return database.at("/backup/s3Secret").asText();
  }
}
