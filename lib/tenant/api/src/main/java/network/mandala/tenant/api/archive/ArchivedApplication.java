package network.mandala.tenant.api.archive;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** An application without its data. */
public record ArchivedApplication(
    @JsonPropertyDescription("Of the archive's format.") int version,
    @JsonPropertyDescription(
            "32 random hexadecimal digits, by which a repeated import knows its agents.")
        String id,
    @JsonPropertyDescription("When the export began.") String createdAt,
    @JsonPropertyDescription("The main one first.") List<ArchivedAgent> agents,
    @JsonPropertyDescription("What the archive lacks.") List<String> notes) {
  public static final int VERSION = 1;

  public ArchivedApplication {
    agents = agents == null ? List.of() : List.copyOf(agents);
    notes = notes == null ? List.of() : List.copyOf(notes);
  }

  /** The names of the secrets that an import asks for. */
  public List<String> missingSecrets() {
    return agents.stream().flatMap(agent -> agent.secrets().missing().stream()).distinct().toList();
  }

  public ArchivedApplication with(List<ArchivedAgent> others) {
    return new ArchivedApplication(version, id, createdAt, others, notes);
  }
}
