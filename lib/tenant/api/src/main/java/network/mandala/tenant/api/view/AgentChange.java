package network.mandala.tenant.api.view;

import java.util.List;
import network.mandala.crds.agent.Agent;

/**
 * A write that the operator has yet to carry out.
 *
 * @param agent as written; its status answers the change once it has observed this generation
 * @param fields JSON pointers into the spec; if one has another value later, the change was
 *     replaced
 */
public record AgentChange(Agent agent, List<String> fields, List<String> notes) {}
