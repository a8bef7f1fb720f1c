package network.mandala.cli.agent;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import network.mandala.cli.connection.KubeconfigUser;
import network.mandala.cli.console.Console;
import network.mandala.cli.console.Failure;
import network.mandala.cli.follow.Progress;
import network.mandala.cli.follow.ResourceWaiter;
import network.mandala.cli.project.Projects;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentAnnotations;
import network.mandala.crds.project.Namespaces;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.agent.AgentWriter;
import network.mandala.kubernetes.agent.DataGuard;
import network.mandala.manifest.Dependencies;
import network.mandala.manifest.Link;
import network.mandala.source.BuildPlan;
import network.mandala.source.PlanText;

/** From a folder to an Agent that answers, step by step. */
public final class AgentPush {
  /** The operator says where an agent will answer as soon as it has seen it. */
  private static final Duration UNTIL_THE_URL_IS_KNOWN = Duration.ofMinutes(1);

  private final KubernetesClient client;
  private final Console console;
  private final Agents agents;

  public AgentPush(KubernetesClient client, Console console) {
    this.client = client;
    this.console = console;
    this.agents = new Agents(client);
  }

  /**
   * Runs {@code folder} as it is, on what the provider has for its language, and returns the URL at
   * which it answers.
   */
  public String run(String project, String name, Path folder, Duration timeout) {
    return run(project, name, folder, PushFlags.NONE, timeout);
  }

  /** The same with access to models, and the ID of one in the variable MODEL. */
  public String runWithModel(
      String project,
      String name,
      Path folder,
      String model,
      long dailyBudgetSatoshis,
      Duration timeout) {
    var flags =
        new PushFlags(
            ProgramChoice.NONE,
            Map.of("MODEL", model),
            Map.of(),
            Set.of(),
            new ModelsChoice(true, dailyBudgetSatoshis),
            RunChoice.NONE);
    return run(project, name, folder, flags, timeout);
  }

  private String run(String project, String name, Path folder, PushFlags flags, Duration timeout) {
    var source = SourceFolder.of(folder);
    var program = new ProgramChoice(null, "", null, null, null, null, null);
    var wanted = RequestedAgent.of(project, name, flags.about(program));
    return awaitReady(push(source, plan(source, wanted), DataGuard.Intent.KEEP), timeout)
        .getStatus()
        .url();
  }

  /** What {@code item} is to be told of the agents that it is linked to. */
  Map<String, String> links(String project, PushPlan.Item item) {
    var variables = new TreeMap<String, String>();
    for (Link link : item.links()) {
      variables.put(link.variable(), url(project, link.to()));
      var direct = link.variable() + "_INTERNAL";
      if (!item.service().environment().containsKey(direct)) {
        // Within the project, past the routes: also where names of the node lead nowhere from a
        // pod.
        variables.put(direct, "http://" + link.to());
      }
    }
    return variables;
  }

  private String url(String project, String agent) {
    agents.get(project, agent);
    return new ResourceWaiter(console)
        .follow(
            agents.resource(project, agent),
            seen ->
                seen != null && seen.getStatus() != null && seen.getStatus().url() != null
                    ? new Progress.Arrived()
                    : new Progress.Underway("waiting for the URL of " + agent),
            UNTIL_THE_URL_IS_KNOWN)
        .getStatus()
        .url();
  }

  /**
   * What is to be pushed, and how it is built.
   *
   * @param before null: there is no such agent yet
   * @param plan null: nothing is built by our rules
   */
  record Planned(RequestedAgent wanted, Agent before, ManagedFields earlier, BuildPlan plan) {
    /** The agents for what the source starts beside its first process: workers of a web server. */
    List<RequestedAgent> otherProcesses() {
      return plan == null || wanted.run(earlier).isScheduled()
          ? List.of()
          : plan.processes().stream().skip(1).map(wanted::running).toList();
    }

    /** Where nobody has decided it, the packages of a web server do. */
    boolean needsSessionAffinity(SourceFolder source) {
      return wanted.manifest() == null
          && wanted.run(earlier).schedule() == null
          && wanted.run(earlier).sessionAffinity() == null
          && (before == null || before.getSpec().scaling().sessionAffinity() == null)
          && !Optional.ofNullable(wanted.program(earlier).ports())
              .or(() -> RequestedAgent.plannedPorts(plan))
              .equals(Optional.of(List.of()))
          && Dependencies.keepSessions(
              source, Objects.requireNonNullElse(wanted.program(earlier).directory(), ""));
    }
  }

  /** Refuses what cannot work, before anything is sent. */
  Planned plan(SourceFolder source, RequestedAgent wanted) {
    new Projects(client, console).requireReady(wanted.project());
    var before = agents.resource(wanted.project(), wanted.name()).get();
    var earlier = ManagedFields.of(before);
    wanted.requireSecrets(earlier);
    var plan = wanted.isBuilt() ? plan(source, wanted, earlier) : null;
    return new Planned(wanted, before, earlier, plan);
  }

  /**
   * Stores the source in the registry and applies the Agent that asks for it. Returns the Agent as
   * it was applied.
   */
  Agent push(SourceFolder source, Planned planned, DataGuard.Intent data) {
    var wanted = planned.wanted();
    var before = planned.before();
    var project = wanted.project();
    var earlier = planned.earlier();
    var artifact =
        wanted.needsSource()
            ? new SourceUpload(RegistryAccess.of(client, wanted.project()), console)
                .upload(source, wanted)
            : null;
    var spec = wanted.spec(artifact, earlier, planned.plan());
    if (planned.needsSessionAffinity(source)) {
      new RunChoice(null, true, null).putInSpec(spec);
    }
    new DataGuard(client, FieldManager.CLI, Namespaces.ofProject(project))
        .admit(wanted.name(), spec, data)
        .ifPresent(console::progress);
    var writer = new AgentWriter(client, FieldManager.CLI, Namespaces.ofProject(project));
    var stored = writer.storeSecrets(project, wanted.givenSecrets());
    if (stored.isEmpty()) {
      throw new Failure(
          "project %s is not ready to store secrets: see 'mandala project get %s'"
              .formatted(project, project));
    }
    spec.put("secretEnv", wanted.secretEnv(earlier, stored.get()));
    if (before != null && before.getSpec().release() != null) {
      console.progress(
          "the agent was pinned to release "
              + before.getSpec().release()
              + "; this push removes the pin");
    }
    var notes = provideImages(source, planned, spec, artifact);
    var user = KubeconfigUser.of(client);
    return writer
        .push(
            wanted.name(),
            spec,
            generation -> {
              var annotations = new TreeMap<>(notes);
              annotations.putAll(
                  PushAnnotations.of(
                      user,
                      generation,
                      wanted.variablesOfManifest(earlier),
                      wanted.planned(earlier)));
              return annotations;
            })
        .orElseGet(() -> agents.get(project, wanted.name()));
  }

  /** Makes what the local cluster lacks, and returns the annotations that go with those images. */
  private Map<String, String> provideImages(
      SourceFolder source, Planned planned, Map<String, Object> spec, String artifact) {
    var local = LocalImages.find(client);
    if (local.isEmpty()) {
      return Map.of();
    }
    local.get().provide(RequiredImages.of(spec), console);
    var plan = planned.plan();
    if (plan == null) {
      return Map.of();
    }
    local.get().provide(RequiredImages.of(plan, source), console);
    if (SpecSection.copyOf(spec, "build").containsKey("directory")
        || RequiredImages.mayCompile(plan, source)) {
      local.get().provide(RequiredImages.compilers(plan), console);
      return Map.of();
    }
    return Map.of(AgentAnnotations.WITHOUT_COMPILERS, artifact);
  }

  /** Said before anything is sent. */
  private BuildPlan plan(SourceFolder source, RequestedAgent wanted, ManagedFields earlier) {
    var plan =
        wanted.manifest() == null
            ? source.plan(wanted.program(earlier))
            : source.plan(wanted.flags().program(), ProgramChoice.of(wanted.manifest()));
    boolean takesAnyVersion = "".equals(wanted.program(earlier).runtimeVersion());
    console.progress(takesAnyVersion ? PlanText.withoutVersion(plan) : PlanText.of(plan));
    plan.notes().forEach(console::progress);
    return plan;
  }

  /** Follows build and rollout to the end, then knocks at the URL. */
  Agent awaitReady(Agent applied, Duration timeout) {
    long generation = applied.getMetadata().getGeneration();
    Resource<Agent> resource =
        client
            .resources(Agent.class)
            .inNamespace(applied.getMetadata().getNamespace())
            .withName(applied.getMetadata().getName());
    var ready =
        new ResourceWaiter(console)
            .follow(resource, agent -> AgentProgress.of(agent, generation), timeout);
    new UrlProbe(console).probe(ready.getStatus(), resource::get);
    return ready;
  }
}
