package network.mandala.bridge.v2;

import network.mandala.bridge.project.ProjectHandler;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.tenant.Tenants;
import network.mandala.crds.project.Project;
import network.mandala.runtime.http.Reply;
import network.mandala.tenant.api.Endpoint;
import network.mandala.tenant.api.VariableValues;
import network.mandala.tenant.api.request.TenantRole;

/** Serves one operation of the catalog. */
public record OperationResource(Tenants tenants, Endpoint endpoint) implements ProjectHandler {
  @Override
  public Reply answer(Call call, Project project) {
    new Parameters(call.search()).failIfAnythingIsWrong();
    if (!endpoint.operation().forTokens() && call.token() != null && call.token().issued()) {
      throw Problem.of(
          ProblemType.FORBIDDEN, "A token cannot grant access: use the key of an owner or admin");
    }
    var result =
        endpoint.writeResult(
            tenants
                .service(call.actor(), project)
                .call(
                    project.getMetadata().getName(), endpoint, endpoint.readRequest(call.body())));
    return Reply.ok(
        V2Access.roleOf(call, project).orElseThrow() == TenantRole.VIEWER
            ? VariableValues.hide(result)
            : result);
  }
}
