package network.mandala.tenant.api;

import java.util.List;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.Domain;

/** Custom domains. */
public interface Domains {
  @Operation(
      name = "domain.list",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      summary = "Lists the domains and their states.")
  List<Domain> list();

  @Operation(
      name = "domain.add",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      summary = "Adds a domain, and shows the TXT record that it needs.")
  Domain add(
      String host,
      @Omittable("Default: the only one.") String agent,
      @Omittable("Route to the agent's frontend.") boolean frontend);

  @Operation(
      name = "domain.remove",
      role = TenantRole.DEPLOYER,
      effect = Effect.DESTROYS,
      summary = "Removes a domain.")
  void remove(String host);

  @Operation(
      name = "domain.share",
      role = TenantRole.ADMIN,
      effect = Effect.WRITES,
      forTokens = false,
      forAssistants = false,
      summary = "Lets the account that another provider shows get certificates for a domain too.")
  Domain share(String host, String account);

  @Operation(
      name = "domain.unshare",
      role = TenantRole.ADMIN,
      effect = Effect.WRITES,
      forAssistants = false,
      summary = "Stops answering another provider's challenges for a domain.")
  void unshare(String host);
}
