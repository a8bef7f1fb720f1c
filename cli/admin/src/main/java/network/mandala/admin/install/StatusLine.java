package network.mandala.admin.install;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * One line of {@code mandala status}.
 *
 * @param advice what to do; null when it is healthy
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record StatusLine(String name, boolean healthy, String state, String advice) {
  public static StatusLine healthy(String name, String state) {
    return new StatusLine(name, true, state, null);
  }

  public static StatusLine unhealthy(String name, String state, String advice) {
    return new StatusLine(name, false, state, advice);
  }
}
