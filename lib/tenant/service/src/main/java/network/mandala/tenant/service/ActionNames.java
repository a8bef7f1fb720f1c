package network.mandala.tenant.service;

import java.util.Map;

/** Names the routes of the audit log like operations. Pure. */
final class ActionNames {
  private static final Map<String, String> ROUTES =
      Map.of(
          "POST /v2/projects", "project.create",
          "POST join", "member.join",
          "POST uploads", "source.upload",
          "POST agents/:agent/exec", "agent.exec",
          "POST agents/:agent/exports", "agent.export",
          "POST /v2/provider/projects/:id/credit", "provider.credit",
          "POST /v2/provider/projects/:id/quota", "provider.quota",
          "PUT /v2/provider/projects/:id/block", "provider.block",
          "DELETE /v2/provider/projects/:id/block", "provider.unblock");

  private ActionNames() {}

  /** Any other route keeps its method and the rest of its path. */
  static String of(String action) {
    var rest = action.replaceFirst("^POST .*/operations/", "").replace("/v2/projects/:id/", "");
    return ROUTES.getOrDefault(rest, rest);
  }
}
