package network.mandala.tenant.api;

import java.util.List;
import network.mandala.crds.project.Admin;
import network.mandala.crds.project.Contacts;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.Role;
import network.mandala.crds.project.TrustedSigner;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.DependentCredentials;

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
      whileBlocked = true,
      forTokens = false,
      forAssistants = false,
      summary = "Gives a key a role. A key that had none is invited.")
  void putMember(Admin member);

  @Operation(
      name = "member.remove",
      role = TenantRole.ADMIN,
      effect = Effect.WRITES,
      needsProviderRights = true,
      whileBlocked = true,
      forTokens = false,
      forAssistants = false,
      summary =
          "Takes a key's role away, and ends its open invitations, links, tokens and API keys.")
  void removeMember(
      String identityKey,
      @Omittable("Also removes the members who came in through it.") Boolean withInvited);

  @Operation(
      name = "member.credentials",
      role = TenantRole.ADMIN,
      effect = Effect.READS,
      needsProviderRights = true,
      whileBlocked = true,
      forAssistants = false,
      summary =
          "Shows what ends when a member is removed or demoted, and who of those it invited stays.")
  DependentCredentials credentialsOf(
      String identityKey,
      @Omittable("Its new role. Default: it is removed.") Role role,
      @Omittable("As in member.remove.") Boolean withInvited);

  @Operation(
      name = "member.accept",
      role = TenantRole.VIEWER,
      effect = Effect.WRITES,
      needsProviderRights = true,
      forTokens = false,
      forAssistants = false,
      summary = "Accepts the caller's invitation, so that the project is listed and found by name.")
  void accept();

  @Operation(
      name = "member.leave",
      role = TenantRole.VIEWER,
      effect = Effect.WRITES,
      needsProviderRights = true,
      forTokens = false,
      forAssistants = false,
      summary = "Gives up the caller's role or invitation, and revokes their tokens and API keys.")
  void leave();

  @Operation(
      name = "contacts.get",
      role = TenantRole.ADMIN,
      effect = Effect.READS,
      needsProviderRights = true,
      forAssistants = false,
      summary = "Shows who is alerted about a low balance and problems of agents.")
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
      summary = "Lets the project run spores that a key or a Sigstore identity has signed.")
  void trust(TrustedSigner signer);

  @Operation(
      name = "project.prune",
      role = TenantRole.ADMIN,
      effect = Effect.DESTROYS,
      needsProviderRights = true,
      forAssistants = false,
      summary = "Deletes the models and spore bundles that no runner, spore or job names.")
  void prune();
}
