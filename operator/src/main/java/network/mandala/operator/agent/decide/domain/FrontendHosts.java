package network.mandala.operator.agent.decide.domain;

import java.util.ArrayList;
import java.util.List;
import network.mandala.crds.agent.DomainTarget;
import network.mandala.operator.agent.decide.observed.AgentNames;
import network.mandala.operator.agent.decide.observed.ObservedTraffic;

/**
 * The host names of a frontend. Each has its own; the first in a project also has the short one.
 */
public final class FrontendHosts {

  private FrontendHosts() {}

  /** The routed host names, the preferred one first. */
  public static List<String> routed(ObservedTraffic observed) {
    var hosts = new ArrayList<String>();
    if (observed.frontend().shortNameOwner().isEmpty()) {
      hosts.addAll(observed.names().hosts(AgentNames.SHORT_FRONTEND));
    }
    hosts.addAll(observed.names().hosts(observed.names().frontend()));
    AgentHosts.domains(observed, DomainTarget.FRONTEND).forEach(hosts::add);
    return List.copyOf(hosts);
  }

  public static String url(ObservedTraffic observed) {
    return observed.settings().url().of(routed(observed).getFirst());
  }

  public static String shortName(ObservedTraffic observed) {
    return observed.names().host(AgentNames.SHORT_FRONTEND);
  }
}
