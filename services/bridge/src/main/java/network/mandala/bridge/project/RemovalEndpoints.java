package network.mandala.bridge.project;

import java.util.Map;
import network.mandala.bridge.route.Call;
import network.mandala.crds.project.Project;
import network.mandala.runtime.http.Reply;

/** The /api/v1 route that deletes a project. */
public final class RemovalEndpoints {
  private final ProjectRemoval removal;

  public RemovalEndpoints(ProjectRemoval removal) {
    this.removal = removal;
  }

  /** 202 if it takes longer than a caller waits. */
  public Reply delete(Call call, Project project) {
    return removal.remove(project)
        ? Reply.ok(Map.of("message", "Project deleted"))
        : Reply.json(
            202,
            Map.of(
                "message",
                "Project is being deleted; it stays in /project/list until deletion is complete"));
  }
}
