package network.mandala.tenant.api;

import java.util.Map;
import network.mandala.crds.agent.Agent;
import network.mandala.tenant.api.request.TenantRole;

/** Exports that the provider writes to the tenant's own bucket. The agent's status shows them. */
public interface ExportSchedules {
  @Operation(
      name = "export.schedule",
      role = TenantRole.OWNER,
      effect = Effect.WRITES,
      forTokens = false,
      forAssistants = false,
      summary =
          "Exports an application to a bucket, now and at an interval. The bucket has S3_URL, S3_ACCESS_KEY_ID, S3_SECRET_ACCESS_KEY and perhaps S3_REGION.")
  Agent schedule(
      String agent, Map<String, String> bucket, String passphrase, int everyHours, int keep);

  @Operation(
      name = "export.unschedule",
      role = TenantRole.OWNER,
      effect = Effect.WRITES,
      whileBlocked = true,
      forAssistants = false,
      summary = "Ends an application's scheduled exports, and deletes their keys. The files stay.")
  void unschedule(String agent);
}
