package network.mandala.agent.application;

import java.util.Optional;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSource;
import network.mandala.crds.metadata.ResourceAnnotations;

/**
 * Says that an Agent and its data came from an archive. Pure.
 *
 * @param source the artifact or image that has worked on that data
 */
public record ImportRecord(String archive, String source) {

  public static Optional<ImportRecord> of(Agent agent) {
    return Optional.of(AgentFacts.annotation(agent, ResourceAnnotations.IMPORTED).split(" ", 2))
        .filter(words -> words.length == 2)
        .map(words -> new ImportRecord(words[0], words[1]));
  }

  /** Whether its data is not complete yet. */
  public static boolean isLoading(Agent agent) {
    return !AgentFacts.annotation(agent, ResourceAnnotations.IMPORTING).isEmpty();
  }

  public boolean isAbout(AgentSource present) {
    return source.equals(present.artifact()) || source.equals(present.image());
  }

  public String annotation() {
    return archive + " " + source;
  }
}
