package network.mandala.tenant.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * A pod of an agent.
 *
 * @param lastExit null if its program has not ended yet
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PodView(String name, String component, boolean ready, int restarts, Exit lastExit) {
  /** How a program ended. */
  public record Exit(int code, String reason, String at) {}
}
