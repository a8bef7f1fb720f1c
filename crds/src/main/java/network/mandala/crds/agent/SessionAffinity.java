package network.mandala.crds.agent;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Which requests reach the same pod. */
public enum SessionAffinity {
  /** Each request goes to any pod. */
  @JsonProperty("None")
  NONE,
  /** Those of one visitor, or of one MCP session. */
  @JsonProperty("Visitor")
  VISITOR
}
