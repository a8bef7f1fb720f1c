package network.mandala.bridge.v2;

import java.util.Map;
import network.mandala.access.AccessApi;
import network.mandala.bridge.access.AgentSignIns;
import network.mandala.bridge.access.SignInHosts;
import network.mandala.bridge.project.ProjectAccess;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.bridge.route.Call;
import network.mandala.crds.agent.Access;
import network.mandala.crds.project.Project;
import network.mandala.runtime.http.Reply;

/** Sends a member's signed-in browser on to an agent. */
public record AgentSignInResource(ProjectStore projects, AgentSignIns signIns) {
  private static final int LONGEST_HOST = 253;
  private static final int LONGEST_STATE = 512;

  public Reply create(Call call, Project project) {
    var fields = new Fields(call.body());
    fields.require("host");
    fields.require("state");
    var givenHost = fields.text("host", LONGEST_HOST);
    var state = fields.text("state", LONGEST_STATE);
    fields.failIfAnythingIsWrong();
    if (call.session() == null) {
      throw Problem.of(
          ProblemType.FORBIDDEN,
          "Only a browser's session signs in to an agent: a program sends it a project's token");
    }
    ProjectAccess.requireNotBlocked(project);

    var agent = NamedAgent.get(projects, call, project);
    var name = agent.getMetadata().getName();
    // No proxy stands before any other agent, so its program would get the code.
    if (agent.getSpec().effectiveAccess() != Access.MEMBERS && agent.getSpec().price() == null) {
      throw Problem.of(
          ProblemType.CONFLICT,
          "The agent %s has no sign-in, because its access is not members".formatted(name));
    }
    var host = givenHost.orElseThrow();
    var origin =
        SignInHosts.originOf(agent, host)
            .orElseThrow(
                () ->
                    Problem.of(
                        ProblemType.CONFLICT,
                        ("The host %s is not a verified address of the agent %s. Open the agent"
                                + " from its page, or check the domain's TXT record")
                            .formatted(Fields.shortened(host), name)));
    var target = new AccessApi.Target(project.getMetadata().getName(), name, host);
    var code = signIns.createCode(call.session(), target, state.orElseThrow());
    return Reply.json(201, Map.of("url", origin + AccessApi.SIGN_IN_PATH + "?code=" + code))
        .with("cache-control", "no-store");
  }
}
