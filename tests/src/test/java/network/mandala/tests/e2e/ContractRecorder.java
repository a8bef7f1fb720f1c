package network.mandala.tests.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import network.mandala.tenant.api.Endpoint;
import network.mandala.tenant.api.TenantApi;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.TenantRole;

/**
 * Keeps the last answer of each operation, and tries its first request as a viewer and as another
 * project's tenant.
 */
record ContractRecorder(
    Tenant.Way way,
    TenantApi tenant,
    TenantApi viewer,
    TenantApi stranger,
    Map<String, String> answers)
    implements InvocationHandler {
  /** Their figures depend on the moment, so the script checks them itself. */
  private static final String MEASURED =
      "agent.(metrics|series|releases|earnings|inspect)|model.list|project.(changes|notices)|log.build|job.receipt"
          + "|variable.provided|domain.share|agent.export|export.read"
          + "|billing.(balance|costs|transactions|entries|receipts|statement|statement-file|history|limit|set-limit|redeem)";

  TenantApi api() {
    return (TenantApi)
        Proxy.newProxyInstance(
            TenantApi.class.getClassLoader(), new Class<?>[] {TenantApi.class}, this);
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] given) throws Exception {
    if (!method.getName().equals("call")) {
      // Streams need the right to write.
      for (var other : List.of(viewer, stranger)) {
        assertThatThrownBy(() -> method.invoke(other, given))
            .cause()
            .hasMessageMatching("(?is).*(403|forbidden).*");
      }
      return method.invoke(tenant, given);
    }
    var project = (String) given[0];
    var endpoint = (Endpoint) given[1];
    var arguments = (Object[]) given[2];
    if (!answers.containsKey(endpoint.name())) {
      tryOthers(project, endpoint, arguments);
    }
    try {
      var result = tenant.call(project, endpoint, arguments);
      answers.put(
          endpoint.name(),
          endpoint.name().matches(MEASURED)
              ? "measured"
              : normalized(stable(endpoint.writeResult(result)).toString(), project));
      return result;
    } catch (TenantError e) {
      answers.put(endpoint.name(), e.code() + normalized(e.getMessage(), project));
      throw e;
    }
  }

  private void tryOthers(String project, Endpoint endpoint, Object[] arguments) {
    var name = endpoint.name();
    // Every user of a cluster may read the prices, and is told that a dry run was not allowed.
    boolean isPublic = way == Tenant.Way.ROLE && name.matches("billing.prices|push.validate");
    assertThat(isForbidden(stranger, project, endpoint, arguments))
        .as("%s as a stranger with a %s", name, way)
        .isEqualTo(!isPublic);
    boolean forViewers = endpoint.operation().role() == TenantRole.VIEWER;
    if (way == Tenant.Way.ROLE) {
      // This role reads whole resources, and cannot sign in at the bridge. The rollback fails
      // before it writes.
      forViewers =
          isPublic
              || name.matches(
                  "spore.rollback|variable.values|push.(prepare|inspect|estimate)|one-off.get|agent.inspect"
                      + "|import.check-room|move.writers")
              || (forViewers && !endpoint.operation().needsProviderRights());
    }
    assertThat(isForbidden(viewer, project, endpoint, arguments))
        .as("%s as a viewer with a %s", name, way)
        .isEqualTo(!forViewers);
  }

  private static boolean isForbidden(
      TenantApi api, String project, Endpoint endpoint, Object[] arguments) {
    try {
      api.call(project, endpoint, arguments);
      return false;
    } catch (TenantError e) {
      return e.code() == ErrorCode.FORBIDDEN;
    }
  }

  /** Of a resource, its spec. */
  private static JsonNode stable(JsonNode tree) {
    if (tree instanceof ObjectNode object) {
      object.remove(
          List.of(
              "metadata",
              "status",
              "id",
              "createdBy",
              "parent",
              "invitedBy",
              "bytes",
              "cursor",
              "readySeconds",
              "displayName"));
    }
    tree.forEach(ContractRecorder::stable);
    return tree;
  }

  private static String normalized(String text, String project) {
    return text.replace(project, "ID")
        .replaceAll("[0-9a-f]{16,}", "ID")
        .replaceAll("\\d{4}-?\\d\\d-?\\d\\dT[\\d:.]+Z|\\d{13}", "TIME")
        .replaceAll("\\br[0-9a-f]{8}\\b", "RELEASE")
        .replaceAll("mk_\\w+", "KEY")
        .replaceAll("-\\w{5,12}-\\w{5}\\b", "-POD");
  }
}
