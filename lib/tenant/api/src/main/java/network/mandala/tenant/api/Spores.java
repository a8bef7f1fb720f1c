package network.mandala.tenant.api;

import java.util.List;
import network.mandala.crds.spore.Spore;
import network.mandala.tenant.api.request.RequestedSpore;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;

/** Signed services. */
public interface Spores {
  @Operation(
      name = "spore.get",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      summary = "Shows a spore.")
  Spore get(String spore);

  @Operation(
      name = "spore.run",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      summary = "Runs a published bundle.")
  Spore run(String spore, RequestedSpore request);

  @Operation(
      name = "spore.promote",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      summary = "Switches a spore to another bundle.")
  Spore promote(
      String spore,
      String digest,
      @Omittable("Even if a newer version ran before.") boolean allowOlder);

  @Operation(
      name = "spore.rollback",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      summary = "Switches a spore to a bundle that has served.")
  Spore rollback(
      String spore, @Omittable("Or its beginning. Default: the previous one.") String digest);

  @Operation(
      name = "spore.stop",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      summary = "Stops a spore.")
  Spore stop(String spore);

  @Operation(
      name = "spore.list",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      summary = "Lists the spores.")
  List<Spore> list();

  @Operation(
      name = "spore.delete",
      role = TenantRole.ADMIN,
      effect = Effect.DESTROYS,
      summary = "Deletes a spore. Its bundles stay in the registry.")
  void delete(String spore);
}
