package network.mandala.tenant.api;

import network.mandala.tenant.api.request.LogFilter;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.LogPage;

/** What agents and their builds have written. */
public interface Logs {
  @Operation(
      name = "log.read",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      summary = "Reads an agent's log, including that of ended pods.")
  LogPage read(String agent, @Omittable("Default: the last 100 lines.") LogFilter filter);

  @Operation(
      name = "log.build",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      summary = "Reads the log of an agent's running or last build.")
  String build(String agent);
}
