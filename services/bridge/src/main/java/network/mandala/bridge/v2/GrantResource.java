package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.Optional;
import network.mandala.bridge.oauth.Authorization;
import network.mandala.bridge.oauth.Authorizations;
import network.mandala.bridge.oauth.Grants;
import network.mandala.bridge.oauth.Resources;
import network.mandala.bridge.project.ProjectAccess;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.tenant.Tenants;
import network.mandala.crds.project.Project;
import network.mandala.runtime.http.Refusal;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.schema.OneOf;

/** What the console's consent page calls: it shows an OAuth request, and allows it. */
public record GrantResource(
    ProjectStore projects, Tenants tenants, Authorizations authorizations, Grants grants) {
  private static final int MAX_ACTIVE = 100;

  record GrantRequest(
      @Size(max = Authorizations.MAX_ENCODED)
          @JsonPropertyDescription("What `/oauth/authorize` has given to the console.")
          String request) {}

  record GrantPreview(
      @JsonPropertyDescription("The name that the client gives itself.") String client,
      @JsonPropertyDescription("The host that gets the code.") String redirectHost,
      @JsonPropertyDescription("Whether that is the person's own computer.") boolean loopback,
      @JsonPropertyDescription("What the grant would open.") String resource,
      @JsonPropertyDescription("Where the browser goes to refuse.") String denyUrl,
      @Omittable("The host of the client's metadata document.") String clientHost,
      @Omittable("The suggested role, only for the bridge's `/mcp`.")
          @OneOf(namesOf = Authorization.GrantRole.class)
          TenantRole role,
      @Omittable("Only for an agent in one of the caller's projects.") String project,
      @Omittable("The name of that agent.") String agent) {
    static GrantPreview of(Authorization wanted, TenantRole role, String project, String agent) {
      return new GrantPreview(
          wanted.clientName(),
          wanted.redirectHost(),
          wanted.isLoopback(),
          wanted.resource(),
          wanted.denial().toASCIIString(),
          wanted.clientHost().orElse(null),
          role,
          project,
          agent);
    }
  }

  record NewGrant(
      @Omittable("Needed for the bridge's `/mcp`, and not allowed for an agent.")
          @OneOf(namesOf = Authorization.GrantRole.class)
          TenantRole role,
      @Size(max = Authorizations.MAX_ENCODED)
          @JsonPropertyDescription("What `/oauth/authorize` has given to the console.")
          String request) {}

  record GrantView(
      @JsonPropertyDescription(
              "The client's address, with a code that works once and for 60 seconds.")
          String url) {}

  /** It looks for the agent only in the caller's projects, and so tells nothing about others. */
  @Route(value = "POST /v2/grants/preview", reads = true)
  @Route.Doc("Show what an OAuth client asks for. Needs a key or a session.")
  GrantPreview previewGrant(Call call, Fields<GrantRequest> body) {
    var identity = call.identity();
    var wanted = authorizations.load(body.read().request(), call.remoteAddress());
    if (isForBridge(wanted)) {
      return GrantPreview.of(wanted, wanted.suggestedRole(), null, null);
    }
    for (var project : projects.allOf(identity)) {
      var agent = findAgent(project, wanted);
      if (agent.isPresent()) {
        return GrantPreview.of(wanted, null, project.getMetadata().getName(), agent.get());
      }
    }
    return GrantPreview.of(wanted, null, null, null);
  }

  @Route(value = "POST /v2/projects/:id/grants", role = TenantRole.VIEWER)
  @Route.Doc("Allow what an OAuth client asks for. Needs a member's key or recent session.")
  @Route.Success(status = 201)
  @Route.Refuses(
      status = 409,
      when = "The project has no such agent, or the member has too many grants.")
  WithHeader<GrantView> createGrant(Call call, Project project, Fields<NewGrant> in) {
    var member = call.identity().hex();
    var body = in.read();
    var chosen = Optional.ofNullable(body.role());
    var wanted = authorizations.load(body.request(), call.remoteAddress());
    ProjectAccess.requireNotBlocked(project);
    if (chosen.isPresent() != isForBridge(wanted)) {
      throw Problem.invalid("/role is needed for the bridge's /mcp, and not allowed for an agent");
    }
    var role = chosen.orElse(TenantRole.CALLER);
    if (ProjectAccess.roleOf(project, member).filter(own -> own.includes(role)).isEmpty()) {
      throw Problem.forbidden(
          "Only an owner or admin can give the role %s: choose viewer".formatted(role));
    }
    var agent =
        isForBridge(wanted) ? null : findAgent(project, wanted).orElseThrow(() -> noAgent(wanted));
    requireRoom(call, project);
    var url = grants.create(wanted, project, agent, member, role);
    return WithHeader.noStore(new GrantView(url.toASCIIString()));
  }

  private boolean isForBridge(Authorization wanted) {
    return wanted.resource().equals(authorizations.resources().mcp());
  }

  private Optional<String> findAgent(Project project, Authorization wanted) {
    return projects.agents(project).stream()
        .filter(
            agent -> Resources.isProtected(agent) && Resources.isOriginOf(agent, wanted.resource()))
        .map(agent -> agent.getMetadata().getName())
        .findFirst();
  }

  private void requireRoom(Call call, Project project) {
    var own = tenants.of(call, project).credentials().grants();
    if (own.stream().filter(grant -> grant.state().equals("active")).count() >= MAX_ACTIVE) {
      throw Problem.conflict(
          "A member has at most %d active grants in a project: revoke one on the project's page Access"
              .formatted(MAX_ACTIVE));
    }
  }

  private static Refusal noAgent(Authorization wanted) {
    return Problem.conflict(
        "No agent for members in this project has the verified address %s: use the URL that 'mandala agent list' shows"
            .formatted(wanted.resource()));
  }
}
