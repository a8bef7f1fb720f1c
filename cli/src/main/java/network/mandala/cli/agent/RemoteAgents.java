package network.mandala.cli.agent;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mandala.cli.console.Console;
import network.mandala.cli.console.Failure;
import network.mandala.cli.follow.Polling;
import network.mandala.cli.follow.Progress;
import network.mandala.cli.project.RemoteProjects;
import network.mandala.cli.remote.BridgeClient;
import network.mandala.crds.agent.Agent;
import network.mandala.source.PlanText;

/** The agents of a key's projects at a bridge. */
final class RemoteAgents implements AgentBackend {

  private final BridgeClient bridge;
  private final Console console;
  private final RemoteProjects projects;

  RemoteAgents(BridgeClient bridge, Console console) {
    this.bridge = bridge;
    this.console = console;
    this.projects = new RemoteProjects(bridge, console);
  }

  @Override
  public List<Agent> push(PushRequest request) {
    var id = projects.id(request.plan().project());
    var network = projects.get(id).getSpec().network();
    PushPlan.requireNetwork(request.manifest(), id, network);
    var manifest = new RemoteManifest(bridge.url(), id, network);
    var local = LocalImages.find(bridge.url());
    if (request.manifest() == null) {
      var plan = request.source().plan(request.flags().program());
      console.progress(PlanText.of(plan));
      local.ifPresent(
          images -> {
            images.provide(RequiredImages.of(plan, request.source()), console);
            images.provide(RequiredImages.compilers(plan), console);
          });
    }
    var push = new RemotePush(bridge, console, id);
    var pushed = new ArrayList<Agent>();
    for (var item : request.plan().agents()) {
      if (!item.links().isEmpty()) {
        console.progress(
            "service %s: links are not supported through the bridge; pass the URLs as variables"
                .formatted(item.name()));
      }
      if (item.service() != null) {
        local.ifPresent(
            images -> images.provide(RequiredImages.of(item.service().fields()), console));
      }
      var wanted = new RequestedSecrets(item.name(), item.service(), request.flags());
      var secrets = new RemoteSecrets(bridge, id).keep(wanted);
      try (var source =
          RemoteSource.pack(
              request.source(), manifest.of(request, item.name(), secrets), console)) {
        push.push(item.name(), source.file(), request.data(), request.timeout());
      }
      var agent = get(id, item.name());
      if (request.timeout() != null) {
        new UrlProbe(console).probe(agent.getStatus(), () -> get(id, item.name()));
      }
      pushed.add(agent);
    }
    return pushed;
  }

  @Override
  public Agent get(String project, String name) {
    var id = projects.id(project);
    return AgentViews.agent(
        id,
        bridge
            .find(BridgeClient.path("projects", id, "agents", name))
            .orElseThrow(
                () ->
                    new Failure(
                        "there is no agent %s in project %s: see 'mandala agent list --project %s'"
                            .formatted(name, project, project))));
  }

  @Override
  public List<Agent> list(String project) {
    var ids =
        project == null
            ? projects.list().stream().map(p -> p.getMetadata().getName()).toList()
            : List.of(projects.id(project));
    var agents = new ArrayList<Agent>();
    for (var id : ids) {
      bridge
          .all(BridgeClient.path("projects", id, "agents"))
          .forEach(view -> agents.add(AgentViews.agent(id, view)));
    }
    return agents;
  }

  @Override
  public Agent restart(String project, String name, Duration timeout) {
    var id = projects.id(project);
    var path = BridgeClient.path("projects", id, "agents", name);
    console.progress("restarting agent " + name);
    bridge.post(path + "/restart", Map.of());
    return AgentViews.agent(
        id,
        new Polling(console)
            .follow(
                () -> bridge.get(path),
                view ->
                    view.path("ready").asBoolean()
                        ? new Progress.Arrived()
                        : new Progress.Underway("the pods are being replaced"),
                timeout));
  }

  @Override
  public Rolled rollback(String project, String name, String to, Duration timeout) {
    var id = projects.id(project);
    var target = RollbackTarget.of(get(project, name), to);
    var path = BridgeClient.path("projects", id, "agents", name);
    console.progress(
        "rolling back to " + (target.equals(RollbackTarget.NEWEST) ? "the newest" : target));
    bridge.post(path + "/rollback", Map.of("release", target));
    var ready =
        new Polling(console)
            .follow(
                () -> bridge.get(path),
                view ->
                    view.path("ready").asBoolean()
                        ? new Progress.Arrived()
                        : AgentProgress.whyNotReady(AgentViews.agent(id, view))
                            .filter(_ -> !target.equals(RollbackTarget.NEWEST))
                            .<Progress>map(Progress.Stuck::new)
                            .orElseGet(
                                () -> new Progress.Underway("the release is being rolled out")),
                timeout);
    return new Rolled(AgentViews.agent(id, ready), target);
  }

  @Override
  public void buildLog(String project, String name) {
    var log =
        bridge
            .get(BridgeClient.path("projects", projects.id(project), "agents", name, "build-log"))
            .path("text")
            .asText();
    console.answer(log::stripTrailing, Map.of("log", log));
  }

  @Override
  public void delete(String project, String name, Duration timeout) {
    get(project, name);
    var path = BridgeClient.path("projects", projects.id(project), "agents", name);
    bridge.delete(path);
    new Polling(console)
        .follow(
            () -> bridge.find(path),
            found ->
                found.isEmpty()
                    ? new Progress.Arrived()
                    : new Progress.Underway("it is being deleted"),
            timeout);
  }

  @Override
  public void logs(String project, String name, LogRequest requested) {
    if (requested.follow() || requested.component() != AgentLogs.Component.AGENT) {
      throw new Failure(
          "the bridge shows existing lines only: leave --follow and --build out (agent "
              + "push shows the build)");
    }
    var id = projects.id(project);
    get(id, name);
    var answer =
        bridge.get(
            BridgeClient.path("projects", id, "logs")
                + "?source=agent&hours=168&tail="
                + requested.tail());
    answer
        .path("text")
        .asText()
        .lines()
        .forEach(line -> console.line(() -> line, Map.of("line", line)));
  }

  @Override
  public int exec(String project, String name, ExecRequest requested) {
    get(project, name);
    return new RemoteExec(bridge, console)
        .run(BridgeClient.path("projects", projects.id(project), "agents", name), requested);
  }
}
