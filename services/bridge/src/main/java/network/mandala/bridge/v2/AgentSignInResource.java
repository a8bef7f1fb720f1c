package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import network.mandala.access.AccessApi;
import network.mandala.bridge.access.AgentSignIns;
import network.mandala.bridge.access.SignInHosts;
import network.mandala.bridge.project.ProjectAccess;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.bridge.route.Call;
import network.mandala.crds.agent.Access;
import network.mandala.crds.project.Project;

/** Sends a member's signed-in browser on to an agent. */
public record AgentSignInResource(ProjectStore projects, AgentSignIns signIns) {
  record NewAgentSignIn(
      @Size(max = 253)
          @JsonPropertyDescription("The agent's own host or a verified domain, without a port.")
          String host,
      @Size(max = 512) @JsonPropertyDescription("From the redirect to the console.")
          String state) {}

  record AgentSignIn(
      @JsonPropertyDescription("Where the browser goes next. Valid once, for 60 seconds.")
          String url) {}

  @Route(value = "POST /v2/projects/:id/agents/:agent/sign-in", like = "agent.get")
  @Route.Doc("Sign a browser in to an agent. Needs a member's session.")
  @Route.Success(status = 201)
  @Route.Refuses(
      status = 409,
      when = "The agent has no sign-in, or the host is not verifiably the agent's.")
  WithHeader<AgentSignIn> signInToAgent(Call call, Project project, NewAgentSignIn body) {
    if (call.session() == null) {
      throw Problem.forbidden(
          "Only a browser's session signs in to an agent: a program sends it a project's token");
    }
    ProjectAccess.requireNotBlocked(project);

    var agent = NamedAgent.get(projects, call, project);
    var name = agent.getMetadata().getName();
    // No proxy stands before any other agent, so its program would get the code.
    if (agent.getSpec().effectiveAccess() != Access.MEMBERS && agent.getSpec().price() == null) {
      throw Problem.conflict(
          "The agent %s has no sign-in, because its access is not members".formatted(name));
    }
    var host = body.host();
    var origin =
        SignInHosts.originOf(agent, host)
            .orElseThrow(
                () ->
                    Problem.conflict(
                        ("The host %s is not a verified address of the agent %s. Open the agent"
                                + " from its page, or check the domain's TXT record")
                            .formatted(Problem.shortened(host), name)));
    var target = new AccessApi.Target(project.getMetadata().getName(), name, host);
    var code = signIns.createCode(call.session(), target, body.state());
    return WithHeader.noStore(new AgentSignIn(origin + AccessApi.SIGN_IN_PATH + "?code=" + code));
  }
}
