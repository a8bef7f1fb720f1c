package network.mandala.cli.agent;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.cli.agent.AgentBackend.ExecRequest;
import network.mandala.cli.agent.AgentBackend.LogRequest;
import network.mandala.cli.console.Console;
import network.mandala.cli.console.Failure;
import network.mandala.cli.project.Projects;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.project.Namespaces;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.agent.AgentWriter;
import network.mandala.registry.PushAccess;

/** The agents of a cluster, with the rights of a kubeconfig. */
final class ClusterAgents implements AgentBackend {
  private final KubernetesClient client;
  private final Console console;
  private final Agents agents;

  ClusterAgents(KubernetesClient client, Console console) {
    this.client = client;
    this.console = console;
    this.agents = new Agents(client);
  }

  @Override
  public List<Agent> push(PushRequest request) {
    var project = request.plan().project();
    PushPlan.requireNetwork(
        request.manifest(),
        project,
        new Projects(client, console).get(project).getSpec().network());
    var push = new AgentPush(client, console);
    var pushed = new ArrayList<Agent>();
    for (var item : request.plan().agents()) {
      if (request.plan().agents().size() > 1) {
        console.progress("service " + item.name());
      }
      var wanted =
          new RequestedAgent(
              project, item.name(), item.service(), request.flags(), push.links(project, item));
      var planned = push.plan(request.source(), wanted);
      pushed.add(push(push, request, planned));
      for (var other : planned.otherProcesses()) {
        console.progress("agent " + other.name());
        pushed.add(push(push, request, push.plan(request.source(), other)));
      }
    }
    return pushed;
  }

  private static Agent push(AgentPush push, PushRequest request, AgentPush.Planned planned) {
    var applied = push.push(request.source(), planned, request.data());
    return request.timeout() == null ? applied : push.awaitReady(applied, request.timeout());
  }

  @Override
  public Optional<PushAccess> registry(String project) {
    return Optional.of(RegistryAccess.toImages(client, project));
  }

  @Override
  public Agent get(String project, String name) {
    return agents.get(project, name);
  }

  @Override
  public List<Agent> list(String project) {
    return agents.list(project);
  }

  @Override
  public Agent restart(String project, String name, Duration timeout) {
    if (agents.get(project, name).getSpec().suspend()) {
      throw new Failure(
          "agent %s is suspended and has no pods: run 'mandala agent resume' first"
              .formatted(name));
    }
    console.progress("restarting agent " + name);
    var changed =
        FieldManager.CLI.merge(
            agents.resource(project, name),
            Map.of("spec", Map.of("restartedAt", Instant.now().toString())));
    return new AgentPush(client, console).awaitReady(changed, timeout);
  }

  @Override
  public Rolled rollback(String project, String name, String to, Duration timeout) {
    var target = RollbackTarget.of(agents.get(project, name), to);
    boolean newest = target.equals(RollbackTarget.NEWEST);
    console.progress("rolling back to " + (newest ? "the newest" : target));
    var changed =
        new AgentWriter(client, FieldManager.CLI, Namespaces.ofProject(project))
            .rollBack(name, newest ? null : target);
    return new Rolled(new AgentPush(client, console).awaitReady(changed, timeout), target);
  }

  @Override
  public void buildLog(String project, String name) {
    var agent = agents.get(project, name);
    var build = agent.getStatus() == null ? null : agent.getStatus().build();
    if (build != null && build.startedAt() != null && build.finishedAt() == null) {
      new AgentLogs(client, agent, AgentLogs.Component.BUILD, console).print(Integer.MAX_VALUE);
      return;
    }
    // The operator keeps it when a build ends: the build's pods are soon gone.
    var kept =
        client
            .configMaps()
            .inNamespace(Namespaces.ofProject(project))
            .withName(name + "-build-log")
            .get();
    if (kept == null || kept.getData() == null) {
      throw new Failure(
          "agent %s has no build log: it runs a prebuilt image, or it was not built yet (see 'mandala agent status')"
              .formatted(name));
    }
    var log = kept.getData().getOrDefault("log", "");
    console.answer(log::stripTrailing, Map.of("log", log));
  }

  @Override
  public void delete(String project, String name, Duration timeout) {
    agents.delete(project, name, timeout);
  }

  @Override
  public void logs(String project, String name, LogRequest requested) {
    var logs = new AgentLogs(client, agents.get(project, name), requested.component(), console);
    if (requested.follow()) {
      logs.follow(requested.tail());
    } else {
      logs.print(requested.tail());
    }
  }

  @Override
  public int exec(String project, String name, ExecRequest requested) {
    return new ClusterExec(client, console).run(() -> agents.get(project, name), requested);
  }
}
