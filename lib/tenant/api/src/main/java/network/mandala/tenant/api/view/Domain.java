package network.mandala.tenant.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import network.mandala.crds.agent.DomainSharing;
import network.mandala.crds.agent.DomainState;
import network.mandala.crds.agent.DomainTarget;

/**
 * A custom host name, as it is shown.
 *
 * @param agent null until the project has one
 * @param message what to do next; may be null
 * @param record null until the project has an agent
 * @param certificate null if the provider reports none
 * @param sharing null if the provider cannot share domains, or has not checked this one yet
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Domain(
    String host,
    String agent,
    DomainTarget leadsTo,
    DomainState state,
    String message,
    TxtRecord record,
    Certificate certificate,
    DomainSharing sharing) {

  /** Before the operator has reported on it. */
  public Domain(
      String host,
      String agent,
      DomainTarget leadsTo,
      DomainState state,
      String message,
      TxtRecord record) {
    this(host, agent, leadsTo, state, message, record, null, null);
  }

  /**
   * The certificate that this provider holds.
   *
   * @param expiresAt null until one is issued
   * @param message what blocks its issue or renewal; may be null
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Certificate(boolean valid, String expiresAt, String message) {}

  /** The DNS record that proves ownership. */
  public record TxtRecord(String name, String value) {}
}
