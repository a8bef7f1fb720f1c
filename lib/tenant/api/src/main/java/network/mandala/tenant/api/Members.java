package network.mandala.tenant.api;

import java.util.List;
import java.util.Map;
import network.mandala.crds.project.Role;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.InvitationLinkView;

/** The labels of a project's members, and the links that invite new ones. */
public interface Members {

  @Operation(
      name = "member.labels",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      needsProviderRights = true,
      summary = "Lists the members' labels, by identity key.")
  Map<String, String> labels();

  @Operation(
      name = "member.label",
      role = TenantRole.ADMIN,
      effect = Effect.WRITES,
      needsProviderRights = true,
      forTokens = false,
      forAssistants = false,
      summary = "Sets the label that stands for a member's key. An empty one removes it.")
  void label(String identityKey, String label);

  @Operation(
      name = "invite.create",
      role = TenantRole.ADMIN,
      effect = Effect.WRITES,
      forTokens = false,
      forAssistants = false,
      summary =
          "Makes a link with which one key can join. It ends with its maker's right to invite.")
  InvitationLinkView invite(
      @Omittable("Default viewer.") Role role,
      @Omittable("For the new member.") String label,
      @Omittable("Default 7 days, at most 30.") Long lifetimeSeconds);

  @Operation(
      name = "invite.list",
      role = TenantRole.ADMIN,
      effect = Effect.READS,
      needsProviderRights = true,
      whileBlocked = true,
      summary = "Lists the invitation links that can still be used, without their codes.")
  List<InvitationLinkView> links();

  @Operation(
      name = "invite.revoke",
      role = TenantRole.ADMIN,
      effect = Effect.DESTROYS,
      needsProviderRights = true,
      whileBlocked = true,
      forAssistants = false,
      summary = "Ends an invitation link, given its ID or the link itself.")
  void revoke(String id);
}
