package network.mandala.bridge.v2;

import network.mandala.bridge.project.ProjectStore;
import network.mandala.bridge.route.Call;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.project.Project;

/** The agent that a path names. */
final class NamedAgent {
  private NamedAgent() {}

  /**
   * @throws network.mandala.runtime.http.Refusal 404 if the project has none of this name
   */
  static Agent get(ProjectStore projects, Call call, Project project) {
    var name = call.variable("agent");
    return projects
        .findAgent(project, name)
        .orElseThrow(
            () ->
                Problem.notFound(
                    "There is no agent %s in this project".formatted(Problem.shortened(name))));
  }
}
