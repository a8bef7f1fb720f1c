package network.mandala.tenant.api;

import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.archive.ImportState;
import network.mandala.tenant.api.request.TenantRole;

/** The steps of an import that differ from those of {@link Archives} if it replaces agents. */
public interface Replacements {
  @Operation(
      name = "import.check-replace",
      role = TenantRole.ADMIN,
      effect = Effect.READS,
      forAssistants = false,
      summary =
          "Shows how far an archive's agent has come here, or why import.replace would refuse it.")
  ImportState check(String agent, String archive, ArchivedAgent content);

  @Operation(
      name = "import.replace",
      role = TenantRole.ADMIN,
      effect = Effect.DESTROYS,
      forAssistants = false,
      summary =
          "Like agent.import, but an agent of that name stops and loses its releases. It keeps its domains and certificates.")
  void replace(String agent, String archive, ArchivedAgent content);
}
