package network.mandala.bridge.schedule;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import network.mandala.bridge.export.ExportRequest;
import network.mandala.bridge.export.Exports;
import network.mandala.bridge.tenant.ActorCheck;
import network.mandala.bridge.tenant.Tenants;
import network.mandala.crds.project.Project;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.TenantRole;

/** Makes a scheduled export as the console's are made, and within the same limits. */
public record BridgeExporter(Exports exports, Tenants tenants, ActorCheck actors)
    implements ScheduledExports.Exporter {
  @Override
  public Optional<Project> findProject(String name) {
    return actors.projects().findNamed(name);
  }

  @Override
  public boolean isOwner(String actor, Project project) {
    return actors.allows(actor, project, TenantRole.OWNER);
  }

  @Override
  public boolean hasRoom(String project) {
    try {
      exports.requireRoom(project);
      return true;
    } catch (TenantError _) {
      return false;
    }
  }

  @Override
  public void write(
      Project project, String agent, String passphrase, BooleanSupplier isAllowed, OutputStream out)
      throws IOException {
    var api =
        new ProjectApi(
            tenants.service(ScheduledExports.ACTOR, project), project.getMetadata().getName());
    exports.write(new ExportRequest(api, agent, passphrase, isAllowed), out, _ -> {});
  }
}
