package network.mandala.tenant.api;

import java.util.List;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.KeyView;
import network.mandala.tenant.api.view.NewKeyView;
import network.mandala.tenant.api.view.TokenView;

/** API keys, which call models or pay agents, and tokens, which use these operations. */
public interface Credentials {
  @Operation(
      name = "key.list",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      needsProviderRights = true,
      summary = "Lists the API keys, with this month's spending.")
  List<KeyView> keys();

  @Operation(
      name = "key.create",
      role = TenantRole.ADMIN,
      effect = Effect.WRITES,
      needsProviderRights = true,
      forAssistants = false,
      summary = "Creates an API key, and shows it once.")
  NewKeyView createKey(
      @Omittable("A label.") String name,
      @Omittable("Per calendar month. Default: no limit.") long budgetSatoshis,
      @Omittable("Default: no limit.") int requestsPerMinute,
      @Omittable("Default: until it is revoked.") Long lifetimeSeconds,
      @Omittable("Makes it a key that pays calls of agents, each up to this price, and no models.")
          Long maxPriceSatoshis,
      @Omittable("The only agents that it pays, each as PROJECT/NAME. Default: any.")
          List<String> agents);

  @Operation(
      name = "key.revoke",
      role = TenantRole.ADMIN,
      effect = Effect.DESTROYS,
      needsProviderRights = true,
      whileBlocked = true,
      summary = "Revokes an API key.")
  KeyView revokeKey(long id);

  @Operation(
      name = "key.adopt",
      role = TenantRole.OWNER,
      effect = Effect.WRITES,
      needsProviderRights = true,
      whileBlocked = true,
      forTokens = false,
      forAssistants = false,
      summary = "Makes the caller the parent of an API key, so that it outlasts its maker.")
  KeyView adoptKey(long id);

  @Operation(
      name = "token.list",
      role = TenantRole.ADMIN,
      effect = Effect.READS,
      needsProviderRights = true,
      whileBlocked = true,
      forAssistants = false,
      summary = "Lists the tokens, with the OAuth grants of all members.")
  List<TokenView> tokens();

  @Operation(
      name = "token.create",
      role = TenantRole.ADMIN,
      effect = Effect.WRITES,
      needsProviderRights = true,
      forTokens = false,
      forAssistants = false,
      summary = "Creates a token, and shows it once.")
  TokenView createToken(@Omittable("A label.") String name, TenantRole role, long lifetimeSeconds);

  @Operation(
      name = "token.revoke",
      role = TenantRole.ADMIN,
      effect = Effect.DESTROYS,
      needsProviderRights = true,
      whileBlocked = true,
      forAssistants = false,
      summary = "Revokes a token at once, with the API keys that it made.")
  TokenView revokeToken(long id);

  @Operation(
      name = "token.adopt",
      role = TenantRole.OWNER,
      effect = Effect.WRITES,
      needsProviderRights = true,
      whileBlocked = true,
      forTokens = false,
      forAssistants = false,
      summary = "Makes the caller the parent of a token, so that it outlasts its maker.")
  TokenView adoptToken(long id);

  @Operation(
      name = "grant.list",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      needsProviderRights = true,
      whileBlocked = true,
      forTokens = false,
      forAssistants = false,
      summary = "Lists the caller's own OAuth grants.")
  List<TokenView> grants();

  @Operation(
      name = "grant.revoke",
      role = TenantRole.VIEWER,
      effect = Effect.DESTROYS,
      needsProviderRights = true,
      whileBlocked = true,
      forTokens = false,
      forAssistants = false,
      summary = "Revokes one of the caller's own OAuth grants.")
  TokenView revokeGrant(long id);
}
