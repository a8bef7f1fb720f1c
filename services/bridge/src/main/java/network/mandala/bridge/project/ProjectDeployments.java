package network.mandala.bridge.project;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.crds.project.Project;
import network.mandala.identity.PublicKey;

/** The deployment details shown with a project. */
public interface ProjectDeployments {
  /** The one whose upload was accepted last. */
  Optional<Newest> newest(String projectId);

  List<JdbiServiceLinks.Link> links(String projectId);

  /** The project's variables. Secret-looking ones are masked unless this reader may see them. */
  Map<String, String> variables(Project project, PublicKey reader);

  /**
   * A deployment.
   *
   * @param agent that it is of
   */
  record Newest(String id, String agent) {}
}
