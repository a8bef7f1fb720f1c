package network.mandala.tenant.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import network.mandala.crds.agent.DomainState;
import network.mandala.crds.agent.DomainTarget;

/**
 * A custom host name, as it is shown.
 *
 * @param agent null until the project has one
 * @param message what to do next; may be null
 * @param record null until the project has an agent
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Domain(
    String host,
    String agent,
    DomainTarget leadsTo,
    DomainState state,
    String message,
    TxtRecord record) {
  /** The DNS record that proves ownership. */
  public record TxtRecord(String name, String value) {}
}
