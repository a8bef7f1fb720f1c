package network.mandala.tenant.api;

import java.util.List;
import java.util.Set;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.RemovedVolume;

/** The removed volumes of agents. */
public interface Volumes {
  @Operation(
      name = "data.list",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      summary = "Lists removed volumes, newest first.")
  List<RemovedVolume> list();

  @Operation(
      name = "data.restore",
      role = TenantRole.ADMIN,
      effect = Effect.DESTROYS,
      summary = "Gives an agent removed volumes back.")
  List<RemovedVolume> restore(
      String agent, @Omittable("Default: those removed last.") Set<String> volumes);

  @Operation(
      name = "data.purge",
      role = TenantRole.ADMIN,
      effect = Effect.DESTROYS,
      summary = "Deletes removed volumes for good.")
  List<RemovedVolume> purge(
      String agent, @Omittable("Default: all of the agent's.") Set<String> volumes);
}
