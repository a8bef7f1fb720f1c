package network.mandala.tenant.api;

import java.util.List;
import network.mandala.crds.project.Admin;
import network.mandala.crds.project.Contacts;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.TrustedSigner;
import network.mandala.tenant.api.request.TenantRole;

/** A project's settings and members. */
public interface Projects {
  @Operation(
      name = "project.get",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      summary = "Shows the project, with its readiness and balance.")
  Project get();

  @Operation(
      name = "member.list",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      summary = "Lists the keys that have a role.")
  List<Admin> members();

  @Operation(
      name = "member.put",
      role = TenantRole.ADMIN,
      effect = Effect.WRITES,
      needsProviderRights = true,
      forTokens = false,
      forAssistants = false,
      summary = "Gives a key a role.")
  void putMember(Admin member);

  @Operation(
      name = "member.remove",
      role = TenantRole.ADMIN,
      effect = Effect.WRITES,
      needsProviderRights = true,
      forTokens = false,
      forAssistants = false,
      summary = "Takes a key's role away.")
  void removeMember(String identityKey);

  @Operation(
      name = "contacts.get",
      role = TenantRole.ADMIN,
      effect = Effect.READS,
      needsProviderRights = true,
      forAssistants = false,
      summary = "Shows who is alerted about a low balance.")
  Contacts contacts();

  @Operation(
      name = "contacts.set",
      role = TenantRole.ADMIN,
      effect = Effect.WRITES,
      needsProviderRights = true,
      forAssistants = false,
      summary = "Replaces the recipients of alerts.")
  Contacts setContacts(Contacts contacts);

  @Operation(
      name = "signer.trust",
      role = TenantRole.ADMIN,
      effect = Effect.WRITES,
      needsProviderRights = true,
      forAssistants = false,
      summary = "Lets the project run spores that a key has signed.")
  void trust(TrustedSigner signer);
}
