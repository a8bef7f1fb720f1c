package network.mandala.bridge.tenant;

import network.mandala.bridge.route.Call;
import network.mandala.crds.project.Project;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.service.TenantService;

/** The tenants' service, for a caller whose role was checked. */
@FunctionalInterface
public interface Tenants {
  TenantService service(String actor, Project project);

  default ProjectApi of(Call call, Project project) {
    return new ProjectApi(service(call.actor(), project), project.getMetadata().getName());
  }
}
