package network.mandala.cli.agent;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mandala.cli.connection.Target;
import network.mandala.cli.follow.Polling;
import network.mandala.cli.quote.EstimateNotice;
import network.mandala.crds.agent.Agent;
import network.mandala.plan.BuildPlan;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.request.ProgramChoice;
import network.mandala.tenant.api.request.Push;
import network.mandala.tenant.api.view.AgentChange;
import network.mandala.tenant.service.folder.PushSteps;
import network.mandala.tenant.service.folder.SourceFolder;
import network.mandala.tenant.service.progress.Progress;
import network.mandala.terminal.Console;

/**
 * The steps of a push from this machine: it uploads, shows its progress, and waits.
 *
 * @param timeout for each agent; null: nobody waits
 */
record TerminalSteps(
    Target target,
    ProjectApi project,
    Console console,
    Duration timeout,
    LossWarning loss,
    Runnable onAccepted)
    implements PushSteps {
  /** The operator says where an agent will answer as soon as it has seen it. */
  private static final Duration URL_TIMEOUT = Duration.ofMinutes(1);

  @Override
  public ProgramChoice prepare(String agent) {
    return project.pushes().prepare(agent);
  }

  @Override
  public void found(String label, String line) {
    labeled(label).progress(line);
  }

  @Override
  public boolean announcesWorkers() {
    return true;
  }

  @Override
  public void note(String label, String line) {
    labeled(label).progress(line);
  }

  @Override
  public String store(SourceFolder source, String agent) {
    return new ArtifactUpload(project, console).source(source, agent);
  }

  @Override
  public void provide(JsonNode fields) {
    var required = RequiredImages.of(fields);
    if (!required.isEmpty()) {
      LocalImages.find(target).ifPresent(images -> images.provide(required, console));
    }
  }

  @Override
  public boolean provideFor(
      BuildPlan plan, SourceFolder source, String directory, String dockerfile) {
    return LocalImages.find(target)
        .map(images -> images.provideFor(plan, source, directory, dockerfile, console))
        .orElse(false);
  }

  @Override
  public void expect(List<Agent> deployed) {
    loss.expect(deployed);
  }

  @Override
  public void beforeApply(Map<String, Push> pushes) {
    pushes.forEach(
        (agent, push) -> {
          new EstimateNotice(console).announce(agent, () -> project.pushes().estimate(agent, push));
          if (push.git() != null) {
            console.progress(
                "the repository's files can add resources, databases and services, which are estimated once the cluster has read them");
          }
        });
    loss.beforeApply(pushes);
  }

  @Override
  public AgentChange apply(String agent, Push push) {
    return project.pushes().apply(agent, push);
  }

  @Override
  public void accepted() {
    onAccepted.run();
  }

  @Override
  public Agent await(String label, AgentChange change) {
    var ofCommit = new CommitEstimates(project.agents()::list, new EstimateNotice(console)::report);
    var agent =
        new AgentWaiter(project, labeled(label), ofCommit::report).awaitServing(change, timeout);
    var estimate =
        timeout == null || agent.getStatus() == null ? null : agent.getStatus().estimate();
    // An older installation could not be asked beforehand.
    if (estimate != null && estimate.range() == null && agent.getSpec().source().git() == null) {
      new EstimateNotice(console).report(agent.getMetadata().getName(), estimate);
    }
    return agent;
  }

  @Override
  public String url(String agent) {
    return new Polling(console)
        .follow(
            () -> project.agents().get(agent).getStatus(),
            status ->
                status != null && status.url() != null
                    ? new Progress.Arrived()
                    : new Progress.Underway("waiting for the URL of " + agent),
            URL_TIMEOUT)
        .url();
  }

  private Console labeled(String label) {
    return label.isEmpty() ? console : console.labeled(label);
  }
}
