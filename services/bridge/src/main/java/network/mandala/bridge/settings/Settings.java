package network.mandala.bridge.settings;

import java.util.Map;
import java.util.TreeMap;
import network.mandala.bridge.deploy.DeployedAgents;
import network.mandala.bridge.environment.Environments;
import network.mandala.crds.project.Project;
import network.mandala.identity.PublicKey;

/** Changes the variables of a project, and gives them to what runs in it at once. */
public final class Settings {
  private final Environments environments;
  private final DeployedAgents agents;

  public Settings(Environments environments, DeployedAgents agents) {
    this.environments = environments;
    this.agents = agents;
  }

  public Map<String, String> replace(Project project, Map<String, String> variables, PublicKey by) {
    var changed = environments.change(project, before -> variables);
    agents.refresh(project, by);
    return changed;
  }

  /** Merges these into the existing variables. */
  public Map<String, String> merge(Project project, Map<String, String> variables, PublicKey by) {
    var changed =
        environments.change(
            project,
            before -> {
              var all = new TreeMap<>(before);
              all.putAll(variables);
              return all;
            });
    agents.refresh(project, by);
    return changed;
  }
}
