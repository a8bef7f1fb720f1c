package network.mandala.bridge.v2;

import java.util.Set;
import network.mandala.bridge.project.ProjectHandler;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.session.SignedTokens;
import network.mandala.bridge.tenant.Tenants;
import network.mandala.crds.project.Project;
import network.mandala.runtime.http.Reply;
import network.mandala.tenant.api.Endpoint;
import network.mandala.tenant.api.VariableValues;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.service.SecretSource;

/** Serves one operation of the catalog. */
public record OperationResource(Tenants tenants, Endpoint endpoint, SignedTokens tokens)
    implements ProjectHandler {
  /** They take an Idempotency-Key. */
  static final Set<String> CREATE_SECRETS = Set.of("token.create", "key.create");

  @Override
  public Reply answer(Call call, Project project) {
    new Parameters<>(Parameters.None.class, call.search()).read();
    if (!endpoint.operation().forTokens() && call.token() != null && call.token().issued()) {
      throw Problem.forbidden("A token cannot grant access: use the key of an owner or admin");
    }
    var secrets =
        CREATE_SECRETS.contains(endpoint.name())
            ? IdempotencyKey.secrets(
                call, tokens, endpoint.name() + " " + project.getMetadata().getUid())
            : SecretSource.RANDOM;
    var result =
        endpoint.writeResult(
            tenants
                .service(call.actor(), project)
                .with(secrets)
                .call(
                    project.getMetadata().getName(), endpoint, endpoint.readRequest(call.body())));
    return Reply.ok(
        V2Access.roleOf(call, project).orElseThrow() == TenantRole.VIEWER
            ? VariableValues.hide(result)
            : result);
  }
}
