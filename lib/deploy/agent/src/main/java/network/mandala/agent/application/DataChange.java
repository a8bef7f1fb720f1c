package network.mandala.agent.application;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.agent.spec.SpecPath;
import network.mandala.agent.volume.DataPart;
import network.mandala.agent.volume.VolumeMounts;
import network.mandala.crds.agent.Agent;
import network.mandala.http.Json;

/**
 * Compares where an agent's data is before and after a push, setting, commit or rollback. Pure.
 *
 * <p>The admission webhook does not compare, because a consent would have to be stored in the
 * Agent, and GitOps would repeat it.
 *
 * @param before the Agent as it is
 * @param dropped the volume and the databases that it no longer has
 * @param hidden the folders that no longer show their files, although the volume stays
 */
public record DataChange(Agent before, List<DataPart> dropped, List<String> hidden) {

  /** An agent that has never served has no files, so a first push can be corrected. */
  public static DataChange of(Agent before, JsonNode spec) {
    var dropped =
        Stream.of(DataPart.values())
            .filter(part -> part.in(before.getSpec()).isPresent())
            .filter(part -> !SpecPath.has(spec, part.path()))
            .toList();
    var hidden =
        AgentFacts.hasServed(before) && !dropped.contains(DataPart.STORAGE)
            ? VolumeMounts.ofSpec(Json.PLAIN.valueToTree(before.getSpec()))
                .hiddenBy(VolumeMounts.ofSpec(spec))
            : List.<String>of();
    return new DataChange(before, dropped, hidden);
  }

  /**
   * A rollback keeps the volume and the databases, but its release has its own mounts.
   *
   * @param serving the content of the release that serves
   * @param next those of the release that is to serve, or of the spec if the rollback ends
   */
  public static DataChange ofRollback(Agent before, JsonNode serving, VolumeMounts next) {
    return new DataChange(before, List.of(), VolumeMounts.ofRelease(serving).hiddenBy(next));
  }

  /**
   * How to consent to the hidden folders of this spec, and to nothing else. The volume's fields are
   * unset again, or they would overrule the folders that later sources add.
   */
  public String consent(JsonNode spec) {
    var had = VolumeMounts.ofSpec(Json.PLAIN.valueToTree(before.getSpec()));
    var next = VolumeMounts.ofSpec(spec);
    var set = new StringBuilder();
    var unset = new StringBuilder();
    if (!next.root().equals(had.root())) {
      set.append(" storage.mountPath=").append(next.root());
      unset.append(" --unset storage.mountPath");
    }
    if (!next.folders().equals(had.folders())) {
      set.append(" storage.folders=").append(word(next.folders()));
      unset.append(" --unset storage.folders");
    }
    var afterward = "";
    if (!Collections.disjoint(next.temporary(), hidden)) {
      set.append(" temporaryFolders=").append(word(next.temporary()));
      // To unset it while the source has that folder would bring the refusal back.
      afterward =
          "; that setting lasts, so before a later source keeps files there, run 'mandala agent set %s --unset temporaryFolders'"
              .formatted(agent());
    }
    return "To allow that, run 'mandala agent set %s%s --delete-data'%s, and deploy again%s"
        .formatted(
            agent(),
            set,
            unset.isEmpty() ? "" : ", then 'mandala agent set %s%s'".formatted(agent(), unset),
            afterward);
  }

  /** A path that a shell would read otherwise is left for the person to quote. */
  private static String word(List<String> paths) {
    if (paths.isEmpty()) {
      return "\"[]\"";
    }
    return paths.stream().allMatch(path -> path.matches("[\\w./-]+"))
        ? String.join(",", paths)
        : "FOLDERS";
  }

  public String agent() {
    return AgentFacts.name(before);
  }

  /** Each completes "the agent would lose". Empty if all data stays where it is. */
  public List<String> losses() {
    return Stream.concat(parts().stream(), files().stream()).toList();
  }

  /** What the tenant is told once the change is made. */
  public Optional<String> note() {
    var notes = new ArrayList<String>();
    if (!dropped.isEmpty()) {
      notes.add(
          "agent %s loses %s; 'mandala data list' shows until when that can be undone"
              .formatted(agent(), String.join(" and ", parts())));
    }
    files()
        .map(
            files ->
                "agent %s no longer has %s; they stay on its volume, and return with the earlier folders; what it writes outside of the volume is lost at a restart"
                    .formatted(agent(), files))
        .ifPresent(notes::add);
    return notes.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", notes));
  }

  private List<String> parts() {
    return dropped.stream().map(part -> part.describe(before.getSpec())).toList();
  }

  private Optional<String> files() {
    return hidden.isEmpty()
        ? Optional.empty()
        : Optional.of("its files in " + String.join(", ", hidden));
  }
}
