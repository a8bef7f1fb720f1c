package network.mandala.tenant.service.folder;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mandala.agent.application.Applications;
import network.mandala.agent.spec.MarkReader;
import network.mandala.agent.spec.SetFields;
import network.mandala.crds.agent.Agent;
import network.mandala.http.Json;
import network.mandala.manifest.Dependencies;
import network.mandala.manifest.Manifest;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Process;
import network.mandala.source.PlanText;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.GitChoice;
import network.mandala.tenant.api.request.ManifestFile;
import network.mandala.tenant.api.request.PlanFacts;
import network.mandala.tenant.api.request.ProgramChoice;
import network.mandala.tenant.api.request.Push;
import network.mandala.tenant.api.request.PushFlags;
import network.mandala.tenant.api.request.RunChoice;
import network.mandala.tenant.api.view.AgentChange;

/** Plans a source, and makes one push for each of its agents. */
public record SourcePush(ProjectApi project, PushSteps steps) {
  /** Pushes one agent after the other. */
  public List<Agent> push(PushRequest request) {
    request.plan().notes().forEach(note -> steps.note("", Manifest.FILE + ": " + note));
    var found = project.projects().get();
    request.plan().requireNetwork(request.manifest(), found);
    if (request.manifest() == null) {
      return new ApplicationPush(project, request, steps).run();
    }
    request.source().unusedPlanFile().ifPresent(note -> steps.note("", note));
    var access = new ApplicationAccess(project, request.flags());
    expect(request.plan().agents().stream().map(PushPlan.Item::name).toList());
    var pushed = new ArrayList<Agent>();
    for (var item : request.plan().agents()) {
      if (request.plan().agents().size() > 1) {
        steps.found("", "service " + item.name());
      }
      var first =
          apply(
              request,
              item,
              item.name(),
              withEarlierChoice(
                  item.name(), access.ofMain(item.name(), item.service()), request.deleteData()));
      steps.accepted();
      pushed.add(steps.await("", first.change()));
      for (var process : first.otherProcesses()) {
        var name = item.name() + "-" + process.name();
        var program =
            new ProgramChoice(
                    null,
                    null,
                    null,
                    null,
                    null,
                    hasSetCommand(project, name) ? null : process.command(),
                    process.listens() ? null : portsOfWorker(name))
                .or(request.flags().program());
        steps.found("", "agent " + name);
        var flags =
            request
                .flags()
                .about(program)
                .withAccess(process.listens() ? access.ofServiceWithUrl(name, item.name()) : null);
        pushed.add(steps.await("", apply(request, item, name, flags).change()));
      }
    }
    var names = pushed.stream().map(agent -> agent.getMetadata().getName()).toList();
    request
        .plan()
        .agents()
        .forEach(
            item ->
                noteLeft(item.name(), service -> !names.contains(service.getMetadata().getName())));
    return pushed;
  }

  private void expect(List<String> mains) {
    var all = project.agents().list();
    steps.expect(
        Stream.concat(
                all.stream().filter(agent -> mains.contains(agent.getMetadata().getName())),
                mains.stream().flatMap(main -> Applications.writableBy(main, all).stream()))
            .toList());
  }

  private void noteLeft(String main, Predicate<Agent> isLeft) {
    WholePush.noteLeft(
        steps,
        Applications.allServicesOf(main, project.agents().list()).stream().filter(isLeft).toList());
  }

  /** Lets the cluster fetch, plan and build a repository. */
  public Agent follow(String name, GitChoice git, PushFlags flags) {
    steps.prepare(name);
    var chosen =
        withEarlierChoice(name, new ApplicationAccess(project, flags).ofMain(name, null), false);
    var push = new Push(null, null, chosen, null, null, null, false, false, null, git);
    expect(List.of(name));
    steps.beforeApply(Map.of(name, push));
    return steps.await("", steps.apply(name, push));
  }

  private PushFlags withEarlierChoice(String name, PushFlags flags, boolean deleteData) {
    return flags.with(flags.after(project.pushes().inspect(name), deleteData).choice());
  }

  /**
   * A worker's command comes from a file, so it must not replace one that was set, as an option
   * would.
   */
  static boolean hasSetCommand(ProjectApi project, String agent) {
    return TenantError.ifFound(() -> project.agents().get(agent))
        .map(SetFields::of)
        .filter(set -> set.hasWithin("command"))
        .isPresent();
  }

  /** They count as an option, so they repeat what was set. */
  private List<Integer> portsOfWorker(String name) {
    return TenantError.ifFound(() -> project.agents().get(name))
        .filter(agent -> MarkReader.read(agent).settings().contains("ports"))
        .map(agent -> agent.getSpec().ports())
        .orElse(List.of());
  }

  /** The choices of ports and schedule concern only an application's main agent. */
  static void describe(
      BuildPlan plan,
      ProgramChoice program,
      RunChoice run,
      boolean isMain,
      PushSteps steps,
      String label) {
    var shown =
        steps.announcesWorkers()
                && isMain
                && (run.isScheduled() || List.of().equals(program.ports()))
            ? plan.asWorker()
            : plan;
    steps.found(
        label,
        "".equals(program.runtimeVersion()) ? PlanText.withoutVersion(shown) : PlanText.of(shown));
    plan.notes().forEach(note -> steps.note(label, note));
  }

  /** The plan is null for an image. */
  private record Applied(AgentChange change, BuildPlan plan) {
    /** The workers of a web server. */
    List<Process> otherProcesses() {
      return plan == null || change.agent().getSpec().schedule() != null
          ? List.of()
          : plan.processes().stream().skip(1).toList();
    }
  }

  private Applied apply(PushRequest request, PushPlan.Item item, String name, PushFlags flags) {
    var source = request.source();
    var service = item.service();
    steps.prepare(name);
    var ofManifest = ProgramChoice.of(service);
    var program = flags.program().or(ofManifest);
    var plan = service.isBuilt() ? source.plan(program, service) : null;
    if (plan != null) {
      describe(plan, program, flags.run(), true, steps, "");
    }
    var artifact = service.needsSource() ? steps.store(source, name) : null;

    ObjectNode fields = Json.PLAIN.valueToTree(service.fields());
    flags.application().putIn(fields);
    steps.provide(fields);
    boolean withoutCompilers =
        plan != null
            && steps.provideFor(
                plan,
                source,
                Objects.requireNonNullElse(program.directory(), ""),
                fields.at("/build/dockerfile").asText("Dockerfile"));
    var push =
        new Push(
            source.manifestJson().map(json -> ManifestFile.of(json, source)).orElse(null),
            service.name(),
            flags,
            links(item, new ApplicationAccess(project, flags)),
            artifact,
            plan == null
                ? null
                : PlanFacts.of(
                    plan,
                    Dependencies.keepSessions(
                        source, Objects.requireNonNullElse(program.directory(), ""))),
            withoutCompilers,
            request.deleteData());
    steps.beforeApply(Map.of(name, push));
    return new Applied(steps.apply(name, push), plan);
  }

  private Map<String, String> links(PushPlan.Item item, ApplicationAccess access) {
    var variables = new TreeMap<String, String>();
    for (var link : item.links()) {
      variables.put(
          link.variable(),
          access.isPrivate(link.to()) ? "http://" + link.to() + "/" : steps.url(link.to()));
      var direct = link.variable() + "_INTERNAL";
      if (!item.service().environment().containsKey(direct)) {
        // This also works where the public name leads nowhere from a pod.
        variables.put(direct, "http://" + link.to());
      }
    }
    return variables;
  }
}
