package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import java.util.Optional;
import network.mandala.bridge.project.CreationTime;
import network.mandala.bridge.route.Call;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.project.Admin;
import network.mandala.crds.project.Balance;
import network.mandala.crds.project.Block;
import network.mandala.crds.project.Network;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.kubernetes.tenant.FirstDeposit;
import network.mandala.kubernetes.tenant.ProjectBlock;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.DateTime;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.schema.OneOf;

/** A project, as it is shown. */
record ProjectView(
    @JsonPropertyDescription("ID used in paths.") String id,
    @JsonPropertyDescription("Display name.") String name,
    @JsonPropertyDescription("BSV network for payments.") Network network,
    @Omittable("The caller's role.") @OneOf({"owner", "admin", "deployer", "viewer"})
        TenantRole role,
    @JsonPropertyDescription(
            "UNPAID until the first deposit, if one is needed; PREPARING until agents can run.")
        State state,
    @Omittable("Explains the state.") String message,
    @Min(0) int agents,
    @Omittable("The last recorded balance. Unset if nothing is charged, or it is not known yet.")
        Balance balance,
    @Omittable @DateTime String createdAt,
    @Omittable("Unset unless the provider has blocked it.") Block block,
    @Omittable("Who gave the caller its role. Unset once the caller has accepted.")
        String invitedBy) {

  enum State {
    PREPARING,
    UNPAID,
    READY,
    BLOCKED,
    DELETING
  }

  static ProjectView of(Project project, Call caller) {
    var status = Optional.ofNullable(project.getStatus()).orElseGet(ProjectStatus::empty);
    var ready = StatusConditions.find(status.conditions(), "Ready");
    var name = project.getSpec().displayName();
    return new ProjectView(
        project.getMetadata().getName(),
        name == null ? project.getMetadata().getName() : name,
        project.getSpec().network(),
        V2Access.roleOf(caller, project).orElse(null),
        project.getMetadata().getDeletionTimestamp() != null
            ? State.DELETING
            : project.getSpec().block() != null
                ? State.BLOCKED
                : ready.filter(c -> c.getStatus().equals("True")).isPresent()
                    ? State.READY
                    : FirstDeposit.isAwaited(project) ? State.UNPAID : State.PREPARING,
        ProjectBlock.describe(project).or(() -> ready.map(c -> c.getMessage())).orElse(null),
        status.agents() == null ? 0 : status.agents(),
        status.balance(),
        CreationTime.find(project).orElse(null),
        project.getSpec().block(),
        invitedBy(project, caller));
  }

  static String invitedBy(Project project, Call caller) {
    return project.getSpec().admins().stream()
        .filter(member -> member.identityKey().equals(caller.actor()) && !member.hasAccepted())
        .map(Admin::invitedBy)
        .findFirst()
        .orElse(null);
  }

  /** A project whose deletion was just requested. */
  static ProjectView deleting(Project project, Call caller) {
    var before = of(project, caller);
    return new ProjectView(
        before.id,
        before.name,
        before.network,
        before.role,
        State.DELETING,
        "everything in it is being deleted",
        before.agents,
        before.balance,
        before.createdAt,
        before.block,
        before.invitedBy);
  }
}
