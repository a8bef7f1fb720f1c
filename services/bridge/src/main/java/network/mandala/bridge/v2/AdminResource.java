package network.mandala.bridge.v2;

import java.util.Map;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.tenant.Tenants;
import network.mandala.crds.project.Admin;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.Role;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.PublicKey;
import network.mandala.runtime.http.Reply;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.Projects;

/** The members of a project and their roles. */
public final class AdminResource {
  private static final Map<String, Role> ROLES =
      Map.of("owner", Role.OWNER, "admin", Role.ADMIN, "viewer", Role.VIEWER);

  private final Tenants tenants;

  public AdminResource(Tenants tenants) {
    this.tenants = tenants;
  }

  public Reply list(Call call, Project project) {
    new Parameters(call.search()).failIfAnythingIsWrong();
    return Reply.ok(new Page<>(project.getSpec().admins(), null));
  }

  /** Adds one, or changes the role. */
  public Reply put(Call call, Project project) {
    var fields = new Fields(call.body());
    var role = fields.choice("role", ROLES).orElse(Role.ADMIN);
    fields.failIfAnythingIsWrong();
    var key = key(call);
    var operations = operations(call, project);
    var wanted = new Admin(key, role);
    operations.putMember(wanted);
    return Reply.ok(
        operations.members().stream()
            .filter(member -> member.identityKey().equals(key))
            .findFirst()
            .orElse(wanted));
  }

  public Reply delete(Call call, Project project) {
    var key = key(call);
    operations(call, project).removeMember(key);
    return Reply.ok(Map.of("removed", key));
  }

  /** Refuses a token. */
  private Projects operations(Call call, Project project) {
    var service = tenants.service(call.identity().hex(), project);
    return new ProjectApi(service, project.getMetadata().getName()).projects();
  }

  private static String key(Call call) {
    var hex = call.variable("key");
    try {
      var key = PublicKey.parse(hex).hex();
      if (key.equals(hex)) {
        return key;
      }
    } catch (InvalidKey e) {
      throw notAKey();
    }
    throw notAKey();
  }

  private static RuntimeException notAKey() {
    return Problem.of(
        ProblemType.INVALID_REQUEST,
        "The path must end with an identity key: 66 lowercase hexadecimal digits");
  }
}
