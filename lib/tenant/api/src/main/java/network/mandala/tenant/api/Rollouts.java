package network.mandala.tenant.api;

import network.mandala.crds.agent.Agent;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;

/** A wait, for assistants. It is not in the catalog, because other clients ask again themselves. */
public interface Rollouts {
  @Operation(
      name = "agent.wait",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      summary =
          "Waits until the last change of an agent and of its other services is in effect, or says why it failed. Repeat it while the state is underway.")
  Agent await(
      String agent,
      @Omittable("For a change that needs no new commit of its repository.") boolean ignoreFetch);
}
