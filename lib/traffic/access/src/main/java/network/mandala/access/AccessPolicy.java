package network.mandala.access;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import network.mandala.crds.agent.Access;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.CallPrice;

/**
 * What the access proxy enforces for an agent. The operator writes it into the agent's Lease.
 *
 * @param price null: calls are free
 */
public record AccessPolicy(String project, Access access, List<String> openPaths, CallPrice price) {
  private static final ObjectMapper JSON = new ObjectMapper();

  public AccessPolicy {
    openPaths = List.copyOf(openPaths);
  }

  /** Empty for a public agent without a price. */
  public static Optional<AccessPolicy> of(String project, AgentSpec spec) {
    return spec.effectiveAccess() == Access.PUBLIC && spec.price() == null
        ? Optional.empty()
        : Optional.of(
            new AccessPolicy(project, spec.effectiveAccess(), spec.openPaths(), spec.price()));
  }

  /** One that this release cannot read, such as one with an unknown member, lets nobody in. */
  public static AccessPolicy parse(String json) {
    try {
      var policy = JSON.readValue(json, AccessPolicy.class);
      return policy == null || policy.project() == null || policy.access() == null
          ? closed()
          : policy;
    } catch (JsonProcessingException e) {
      return closed();
    }
  }

  public String json() {
    try {
      return JSON.writeValueAsString(this);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static AccessPolicy closed() {
    return new AccessPolicy("", Access.PRIVATE, List.of(), null);
  }
}
