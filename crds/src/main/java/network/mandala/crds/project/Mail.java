package network.mandala.crds.project;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Whether pods may connect to the mail ports 25, 465 and 587 on the internet. */
public enum Mail {
  @JsonProperty("open")
  OPEN,
  @JsonProperty("closed")
  CLOSED
}
