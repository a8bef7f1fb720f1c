package network.mandala.bridge.v2;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.bridge.route.Call;
import network.mandala.crds.project.Block;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.tenant.ProjectBlock;

/** The provider blocks and unblocks a project. */
public record BlockResource(ProjectStore projects, KubernetesClient client) {
  @Route("PUT /v2/provider/projects/:id/block")
  @Route.Doc(
      "Block a project. Stops its workloads, routes, API keys and tokens, and keeps its data. The reason is one line.")
  ProjectView blockProject(Call call, Fields<Block> body, Parameters<Parameters.None> query) {
    var reason = body.collect().reason();
    Optional.ofNullable(reason)
        .flatMap(ProjectBlock::problemWith)
        .ifPresent(problem -> body.wrong("reason", problem));
    body.failIfAnythingIsWrong();
    query.read();
    return ProjectView.of(ProjectBlock.set(client, FieldManager.BRIDGE, name(call), reason), call);
  }

  @Route("DELETE /v2/provider/projects/:id/block")
  @Route.Doc("Lift a block. Succeeds if there is none.")
  ProjectView unblockProject(Call call, Parameters.None query) {
    return ProjectView.of(ProjectBlock.lift(client, FieldManager.BRIDGE, name(call)), call);
  }

  private String name(Call call) {
    var id = call.variable("id");
    if (!id.matches("[a-z0-9-]{1,63}") || projects.findNamed(id).isEmpty()) {
      throw Problem.of(ProblemType.NOT_FOUND, "There is no project " + Problem.shortened(id));
    }
    return id;
  }
}
