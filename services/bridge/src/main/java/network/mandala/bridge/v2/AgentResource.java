package network.mandala.bridge.v2;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import network.mandala.agent.release.ReleaseNames;
import network.mandala.bridge.environment.AgentSecrets;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.session.SignedTokens;
import network.mandala.bridge.tenant.Tenants;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.format.Formats;
import network.mandala.crds.project.Project;
import network.mandala.manifest.SecretVariable;
import network.mandala.runtime.http.Reply;
import network.mandala.tenant.api.error.TenantError;

/** The agents of a project. */
public final class AgentResource {
  private final ProjectStore projects;

  /** In place of an id: what was deployed last. */
  private static final String NEWEST = "newest";

  private static final int MAX_RELEASE = 63;
  private static final int MAX_NAME = 40;
  private static final int MAX_SECRETS = 200;

  private final Tenants tenants;
  private final AgentSecrets secrets;
  private final SignedTokens signedTokens;

  public AgentResource(
      ProjectStore projects, Tenants tenants, AgentSecrets secrets, SignedTokens signedTokens) {
    this.projects = projects;
    this.tenants = tenants;
    this.secrets = secrets;
    this.signedTokens = signedTokens;
  }

  /** By name. */
  public Reply list(Call call, Project project) {
    var in = new Parameters(call.search());
    var wanted = Page.Wanted.read(in, signedTokens, "agents " + call.variable("id"));
    in.failIfAnythingIsWrong();
    var found =
        projects.agents(project).stream()
            .filter(agent -> name(agent).compareTo(wanted.after().orElse("")) > 0)
            .sorted(Comparator.comparing(AgentResource::name))
            .limit(wanted.limit() + 1L)
            .toList();
    return Reply.ok(wanted.of(found, AgentResource::name, AgentView::of));
  }

  public Reply get(Call call, Project project) {
    new Parameters(call.search()).failIfAnythingIsWrong();
    return Reply.ok(AgentView.of(agent(call, project)));
  }

  /** Nothing is built; the pods are replaced one after the other. */
  public Reply restart(Call call, Project project) {
    new Fields(call.body()).failIfAnythingIsWrong();
    var agent = agent(call, project);
    if (agent.getSpec().suspend()) {
      throw Problem.of(ProblemType.CONFLICT, "The agent is suspended and has no pods");
    }
    tenants.of(call, project).agents().restart(name(agent));
    return Reply.json(202, Map.of("restarted", name(agent)));
  }

  /** An earlier release with its own image and variables, until something is deployed. */
  public Reply rollback(Call call, Project project) {
    var in = new Fields(call.body());
    in.require("release");
    var release = in.text("release", MAX_RELEASE).orElse("");
    in.failIfAnythingIsWrong();
    var agent = agent(call, project);
    if (!release.equals(NEWEST)) {
      requireKnown(agent, release);
    }
    tenants.of(call, project).agents().rollback(name(agent), release);
    return Reply.json(202, Map.of("agent", name(agent), "release", release));
  }

  private static void requireKnown(Agent agent, String release) {
    var known =
        agent.getStatus() == null
            ? List.<String>of()
            : agent.getStatus().releases().stream().map(ReleaseNames::describe).toList();
    if (ReleaseNames.find(agent, release).isEmpty()) {
      throw Problem.of(
          ProblemType.CONFLICT,
          "There is no release %s of agent %s; there are: %s"
              .formatted(
                  Fields.shortened(release),
                  name(agent),
                  known.isEmpty() ? "none" : String.join(", ", known)));
    }
  }

  /** There need not be such an agent yet: what is deployed next names them. */
  public Reply keepSecrets(Call call, Project project) {
    var name = call.variable("agent");
    var in = new Fields(call.body());
    in.require("values");
    var variables = variables(in, name);
    if (!name.matches(Formats.NAME) || name.length() > MAX_NAME) {
      in.wrong("agent", "is not a valid agent name");
    }
    in.failIfAnythingIsWrong();
    return Reply.json(201, Map.of("secretEnv", secrets.keep(project, variables)));
  }

  private static List<SecretVariable> variables(Fields in, String agent) {
    var variables = new ArrayList<SecretVariable>();
    if (!in.value("values").isObject()) {
      in.wrong("values", "must be an object");
    }
    for (var value : in.value("values").properties()) {
      if (!value.getValue().isTextual()) {
        in.wrong("values/" + Fields.shortened(value.getKey()), "must be a string");
        continue;
      }
      try {
        variables.add(new SecretVariable(agent, value.getKey(), value.getValue().textValue()));
      } catch (IllegalArgumentException e) {
        in.wrong("values/" + Fields.shortened(value.getKey()), "is invalid: " + e.getMessage());
      }
    }
    if (variables.size() > MAX_SECRETS) {
      in.wrong("values", "must have at most " + MAX_SECRETS + " members");
    }
    return variables;
  }

  /** Of the running build, or else the last one. */
  public Reply buildLog(Call call, Project project) {
    new Parameters(call.search()).failIfAnythingIsWrong();
    var agent = agent(call, project);
    return Reply.ok(
        Map.of(
            "text",
            TenantError.ifFound(() -> tenants.of(call, project).logs().build(name(agent)))
                .orElseThrow(
                    () ->
                        Problem.of(
                            ProblemType.NOT_FOUND,
                            ("Agent %s has no finished build: it uses a prebuilt image, or is still being "
                                    + "built")
                                .formatted(name(agent))))));
  }

  /** Starts deleting the agent and its data. */
  public Reply delete(Call call, Project project) {
    var agent = agent(call, project);
    tenants.of(call, project).agents().delete(name(agent));
    return Reply.json(202, Map.of("removed", name(agent)));
  }

  private Agent agent(Call call, Project project) {
    return NamedAgent.get(projects, call, project);
  }

  private static String name(Agent agent) {
    return agent.getMetadata().getName();
  }
}
