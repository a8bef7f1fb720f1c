package network.mandala.bridge.v2;

import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import network.mandala.bridge.project.CreationTime;
import network.mandala.bridge.project.IdempotentCreation;
import network.mandala.bridge.project.ProjectCreation;
import network.mandala.bridge.project.ProjectReadiness;
import network.mandala.bridge.project.ProjectRemoval;
import network.mandala.bridge.project.ProjectRequest;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.session.SignedTokens;
import network.mandala.bridge.user.Users;
import network.mandala.crds.project.Network;
import network.mandala.crds.project.Project;
import network.mandala.ledger.code.Code;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;

/** The projects of the caller. */
public record ProjectResource(
    ProjectStore projects,
    IdempotentCreation creation,
    ProjectRemoval removal,
    Users users,
    SignedTokens signedTokens) {
  record NewProject(
      @Omittable("Display name.") @Size(max = ProjectCreation.LONGEST_NAME) String name,
      @Omittable("BSV network for payments. Immutable. Default main.") @Default("main")
          Network network,
      @Omittable(
              "The provider's code, where sign-up needs one. Case, dashes and spaces do not matter.")
          @Size(max = Code.LONGEST_INPUT)
          String invitation) {}

  record ProjectFilter(
      @Omittable(
              "True lists the caller's invitations, in place of the projects that it created or accepted.")
          @Default("false")
          boolean invited) {}

  /** 201, also again for the same Idempotency-Key: the project is the one that was made then. */
  @Route("POST /v2/projects")
  @Route.Doc("Create a project.")
  @Route.Header(text = IdempotencyKey.SAME_RESULT)
  @Route.Success(
      status = 201,
      text = "Created and usable, or awaiting its first deposit; the caller is the owner.")
  @Route.Refuses(
      status = 403,
      when =
          "Sign-up is closed or needs a valid invitation, or there are too many unpaid projects.")
  @Route.Refuses(
      status = 409,
      when = "The Idempotency-Key created a project that was deleted, or that the caller has left.")
  @Route.Refuses(status = 422, when = "The Idempotency-Key was used for a different request.")
  @Route.Refuses(
      status = 503,
      when =
          "The project is not ready in time. Repeat the request: it continues with the same project.")
  WithHeader<ProjectView> createProject(Call call, NewProject body) {
    users.register(call.identity());
    var request =
        new ProjectRequest(call.identity(), body.name(), body.network(), body.invitation());
    var project =
        IdempotencyKey.of(call)
            .map(key -> creation.createOnce(request, key))
            .orElseGet(() -> creation.create(request));
    if (project.getSpec().network() != body.network()
        || !Objects.equals(project.getSpec().displayName(), body.name())) {
      throw Problem.of(
          ProblemType.KEY_REUSED,
          "This Idempotency-Key already created project %s with different parameters"
              .formatted(project.getMetadata().getName()));
    }
    var location = "/v2/projects/" + project.getMetadata().getName();
    return new WithHeader<>(ProjectView.of(project, call), "location", location);
  }

  /**
   * Those that the caller created or accepted, or else its invitations; the oldest first. Clients
   * resolve names in this list, also released ones, so a stranger must not be able to add to it.
   */
  @Route("GET /v2/projects")
  @Route.Doc("List the caller's projects, oldest first.")
  Page<ProjectView> listProjects(Call call, Parameters<ProjectFilter> in) {
    boolean invited = in.collect().invited();
    var wanted = Page.Wanted.read(in, signedTokens, "projects " + call.actor());
    in.failIfAnythingIsWrong();
    var after = wanted.after().map(Place::parse).orElse(Place.FIRST);
    var found =
        (call.token() == null
                ? projects.allOf(call.identity()).stream()
                : projects.findNamed(call.token().project()).stream())
            .filter(project -> (ProjectView.invitedBy(project, call) != null) == invited)
            .filter(project -> Place.of(project).compareTo(after) > 0)
            .limit(wanted.limit() + 1L)
            .toList();
    return wanted.of(
        found, project -> Place.of(project).toString(), project -> ProjectView.of(project, call));
  }

  @Route(value = "GET /v2/projects/:id", like = "project.get")
  @Route.Doc("Get a project.")
  ProjectView getProject(Call call, Project project, Parameters.None query) {
    return ProjectView.of(new ProjectReadiness(projects).asShown(project), call);
  }

  @Route(value = "DELETE /v2/projects/:id", role = TenantRole.OWNER)
  @Route.Doc("Delete a project with everything in it. Owners only. Ledger entries are kept.")
  @Route.Success(status = 202, text = "Deletion has started; it is complete when GET returns 404.")
  ProjectView deleteProject(Call call, Project project) {
    removal.begin(project);
    return ProjectView.deleting(project, call);
  }

  /** Where a project is in the list. */
  private record Place(String createdAt, String id) implements Comparable<Place> {
    static final Place FIRST = new Place("", "");
    private static final Pattern BLANK = Pattern.compile(" ");

    static Place of(Project project) {
      return new Place(CreationTime.find(project).orElse(""), project.getMetadata().getName());
    }

    static Place parse(String text) {
      var parts = List.of(BLANK.split(text, 2));
      return new Place(parts.getFirst(), parts.getLast());
    }

    @Override
    public int compareTo(Place other) {
      return Comparator.comparing(Place::createdAt).thenComparing(Place::id).compare(this, other);
    }

    @Override
    public String toString() {
      return createdAt + " " + id;
    }
  }
}
