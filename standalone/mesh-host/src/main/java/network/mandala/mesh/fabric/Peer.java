package network.mandala.mesh.fabric;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Another machine that was heard lately. */
public record Peer(String id, Kind kind) {
  public static final String OLDER_IN_WORDS =
      "runs an older version, so it serves apps without their files and keeps them from scaling. Upgrade it";

  /** How a machine runs spores. In JSON it is "isolated", which an older version lacks. */
  public enum Kind {
    OLDER,
    NOT_ISOLATING,
    ISOLATING;

    static Kind of(JsonNode machine) {
      if (!machine.has("isolated")) {
        return OLDER;
      }
      return machine.get("isolated").asBoolean() ? ISOLATING : NOT_ISOLATING;
    }

    public void writeTo(ObjectNode machine) {
      if (this != OLDER) {
        machine.put("isolated", this == ISOLATING);
      }
    }
  }
}
