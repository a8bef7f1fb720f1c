package network.mandala.tenant.service.archive;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Set;
import network.mandala.crds.agent.PodLabels;
import network.mandala.kubernetes.tenant.VolumeTools;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.archive.ImportState;
import network.mandala.tenant.api.view.AgentChange;
import network.mandala.tenant.service.portable.Renaming;
import network.mandala.tenant.service.portable.Standby;
import network.mandala.tenant.service.portable.StandbySecrets;
import network.mandala.tenant.service.progress.Progress;
import network.mandala.tenant.service.progress.Waiting;

/** An import that takes the place of the application of that name, and leaves it running. */
public record Promotion(ApplicationImport loader, Waiting waiting) {

  /** An application that has this very archive keeps what it has written since. */
  public ApplicationImport.Result run(ApplicationArchive archive, String name) throws IOException {
    var project = loader.project();
    var agents = archive.application().agents();
    var renaming = new Renaming(archive.application(), name, Set.of());
    var names = agents.stream().map(agent -> renaming.of(agent.name())).toList();
    var present = project.agents().list();
    Standby.requireReplaceable(present, names);
    var secrets = new StandbySecrets(present, agents.stream().map(renaming::apply).toList());
    requireSame(secrets);
    var result = loader.run(archive, name, new Replacing(project, secrets, waiting));
    var changes = new ArrayList<AgentChange>();
    for (int i = 0; i < agents.size(); i++) {
      boolean staysStopped = agents.get(i).suspended() && !agents.getFirst().suspended();
      changes.add(staysStopped ? result.changes().get(i) : project.agents().resume(names.get(i)));
    }
    return new ApplicationImport.Result(changes, result.notes());
  }

  /** Only a pod can read the standby's values. */
  private void requireSame(StandbySecrets secrets) throws IOException {
    for (var agent : secrets.archived()) {
      if (!secrets.sharedBy(agent).isEmpty()) {
        try (var pod = loader.pods().volume(agent.name())) {
          var variables = new PodData(pod).readVariables();
          secrets.requireSame(
              agent, ApplicationExport.withPrefix(variables, VolumeTools.SECRET_PREFIX));
        }
      }
    }
  }

  private record Replacing(ProjectApi project, StandbySecrets secrets, Waiting waiting)
      implements Creation {
    @Override
    public ImportState check(String agent, String archive, ArchivedAgent content) {
      return project.replacements().check(agent, archive, secrets.apply(content));
    }

    @Override
    public void create(String agent, String archive, ArchivedAgent content) {
      project.replacements().replace(agent, archive, secrets.apply(content));
    }

    @Override
    public void awaitStop(String agent) {
      waiting.follow(
          () -> hasStopped(agent),
          stopped -> stopped ? new Progress.Arrived() : new Progress.Underway("stopping " + agent));
    }

    private boolean hasStopped(String agent) {
      var status = project.agents().get(agent).getStatus();
      return (status == null || (status.releases().isEmpty() && status.releaseCommands().isEmpty()))
          && project.agents().pods(agent).stream()
              .noneMatch(pod -> PodLabels.COMPONENT_AGENT.equals(pod.component()));
    }
  }
}
