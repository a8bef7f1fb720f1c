package network.mandala.bridge.project;

import network.mandala.bridge.route.Call;
import network.mandala.crds.project.Project;
import network.mandala.runtime.http.Reply;

/** Handles an authorized call to a project. */
@FunctionalInterface
public interface ProjectHandler {
  Reply answer(Call call, Project project);
}
