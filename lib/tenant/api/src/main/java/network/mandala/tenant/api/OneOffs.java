package network.mandala.tenant.api;

import network.mandala.tenant.api.request.Engine;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.OneOffPod;

/** Pods that exist for one command. A caller holds one by repeating its request each minute. */
public interface OneOffs {
  @Operation(
      name = "one-off.hold",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      forAssistants = false,
      summary = "Starts a one-off pod, or keeps it for three more minutes.")
  void hold(
      String agent,
      String id,
      @Omittable("For the tools of this database. Default: the agent's release.") Engine engine);

  @Operation(
      name = "one-off.hold-volume",
      role = TenantRole.ADMIN,
      effect = Effect.WRITES,
      forAssistants = false,
      summary =
          "Starts or keeps the one-off pod of an export or an import, which has the volume and the secrets that are not hidden.")
  void holdVolume(String agent, String id);

  @Operation(
      name = "one-off.hold-dump",
      role = TenantRole.ADMIN,
      effect = Effect.WRITES,
      forAssistants = false,
      summary =
          "Starts or keeps the one-off pod that dumps a database for an export or a move, also while a move has stopped the agent.")
  void holdDump(String agent, String id, Engine engine);

  @Operation(
      name = "one-off.get",
      role = TenantRole.DEPLOYER,
      effect = Effect.READS,
      forAssistants = false,
      summary = "Shows whether a one-off pod runs.")
  OneOffPod get(String agent, String id);

  @Operation(
      name = "one-off.release",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      forAssistants = false,
      summary = "Ends a one-off pod.")
  void release(String agent, String id);
}
