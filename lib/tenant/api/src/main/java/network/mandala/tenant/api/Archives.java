package network.mandala.tenant.api;

import java.util.List;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.archive.ArchivedApplication;
import network.mandala.tenant.api.archive.ImportState;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.AgentChange;

/** The steps of an application's export and import. Its data goes through one-off pods. */
public interface Archives {
  @Operation(
      name = "agent.export",
      role = TenantRole.OWNER,
      effect = Effect.WRITES,
      forAssistants = false,
      summary =
          "Begins an export: describes an agent and its services, without the values of secrets.")
  ArchivedApplication export(String agent);

  @Operation(
      name = "export.read",
      role = TenantRole.OWNER,
      effect = Effect.READS,
      forAssistants = false,
      summary = "Returns up to 4 MiB of an agent's source, or of a layer of its images.")
  byte[] read(String agent, String sha256, long offsetBytes);

  @Operation(
      name = "import.check",
      role = TenantRole.ADMIN,
      effect = Effect.READS,
      forAssistants = false,
      summary =
          "Shows how far an archive's agent has come here, or why agent.import would refuse it.")
  ImportState check(String agent, String archive, ArchivedAgent content);

  @Operation(
      name = "import.check-room",
      role = TenantRole.ADMIN,
      effect = Effect.READS,
      forAssistants = false,
      summary =
          "Fails unless the project has the funds, the quota and the database versions for all of these agents.")
  void checkRoom(List<ArchivedAgent> agents);

  @Operation(
      name = "agent.import",
      role = TenantRole.ADMIN,
      effect = Effect.WRITES,
      forAssistants = false,
      summary =
          "Creates an archive's agent with its volume and databases. Its program waits for import.start.")
  void create(String agent, String archive, ArchivedAgent content);

  @Operation(
      name = "import.start",
      role = TenantRole.ADMIN,
      effect = Effect.WRITES,
      forAssistants = false,
      summary = "Ends the import of an agent whose data is loaded.")
  AgentChange start(
      String agent,
      String archive,
      @Omittable("Suspend it in place of starting it.") boolean suspend);

  @Operation(
      name = "import.discard",
      role = TenantRole.ADMIN,
      effect = Effect.DESTROYS,
      forAssistants = false,
      summary = "Deletes an archive's agent, unless import.start has ended its import.")
  void discard(String agent, String archive);
}
