package network.mandala.crds.agent;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Who may call an agent. */
public enum Access {
  /** Anybody, at its URL. */
  @JsonProperty("public")
  PUBLIC,
  /** Only the pods of its project. It has no URL. */
  @JsonProperty("private")
  PRIVATE,
  /** Members of its project, with a token or after a sign-in. */
  @JsonProperty("members")
  MEMBERS
}
