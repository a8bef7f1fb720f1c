package network.mandala.bridge.v2;

import io.fabric8.kubernetes.client.KubernetesClient;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.bridge.route.Call;
import network.mandala.crds.project.Block;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.tenant.ProjectBlock;
import network.mandala.runtime.http.Reply;

/** The provider blocks and unblocks a project. */
public record BlockResource(ProjectStore projects, KubernetesClient client) {
  public Reply put(Call call) {
    var fields = new Fields(call.body());
    fields.require("reason");
    var reason = fields.text("reason", Block.MAX_REASON);
    reason.flatMap(ProjectBlock::problemWith).ifPresent(problem -> fields.wrong("reason", problem));
    fields.failIfAnythingIsWrong();
    return Reply.ok(
        ProjectView.of(
            ProjectBlock.set(client, FieldManager.BRIDGE, name(call), reason.orElseThrow()), call));
  }

  public Reply delete(Call call) {
    return Reply.ok(
        ProjectView.of(ProjectBlock.lift(client, FieldManager.BRIDGE, name(call)), call));
  }

  private String name(Call call) {
    new Parameters(call.search()).failIfAnythingIsWrong();
    var id = call.variable("id");
    if (!id.matches("[a-z0-9-]{1,63}") || projects.findNamed(id).isEmpty()) {
      throw Problem.of(ProblemType.NOT_FOUND, "There is no project " + Fields.shortened(id));
    }
    return id;
  }
}
