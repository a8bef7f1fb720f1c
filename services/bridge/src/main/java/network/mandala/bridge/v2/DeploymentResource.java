package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import java.time.Clock;
import java.util.Comparator;
import java.util.Optional;
import network.mandala.bridge.deploy.Deployments;
import network.mandala.bridge.deploy.JdbiDeployments;
import network.mandala.bridge.deploy.ReleaseRequest;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.bridge.route.Call;
import network.mandala.bridge.session.SignedTokens;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.project.Project;
import network.mandala.tenant.api.schema.DateTime;
import network.mandala.tenant.api.schema.Omittable;

/** The deployments of a project. */
public record DeploymentResource(
    Deployments deployments,
    JdbiDeployments store,
    ProjectStore projects,
    SignedTokens signedTokens,
    Clock clock) {
  static final String ID = "^[0-9a-f]{32}$";

  record DeploymentView(
      @Pattern(ID) @JsonPropertyDescription("ID used in paths.") String id,
      @JsonPropertyDescription(
              "OPEN: awaiting the upload; EXPIRED: no upload in time; ACCEPTED: uploaded; ROLLING_OUT: building or rolling out; READY: serving; FAILED: the owner must act; SUPERSEDED: replaced by a later one.")
          DeploymentProgress.State state,
      @JsonPropertyDescription("Progress, or what to do.") String message,
      @Omittable String url,
      @Omittable("Target agent. Unset before the upload.") String agent,
      String createdBy,
      @DateTime String createdAt,
      @JsonPropertyDescription("Upload deadline.") @DateTime String expiresAt,
      @Omittable(
              "POST a gzipped tar with an agent-manifest.json here, as application/octet-stream. The URL grants access. Returned only on creation. With `?deleteData=false`, an upload that would drop a volume or database gets 409; `true` drops it on purpose.")
          String uploadUrl,
      @JsonPropertyDescription("Relative URL of the progress stream. Grants access for one hour.")
          String eventsUrl) {}

  @Route(value = "POST /v2/projects/:id/deployments", like = "push.apply", onceStarted = true)
  @Route.Doc("Create a deployment and its upload URL.")
  @Route.Header(text = IdempotencyKey.SAME_RESULT)
  @Route.Success(status = 201, text = "Ready for the upload.")
  WithHeader<DeploymentView> createDeployment(Call call, Project project, Fields<Empty> body) {
    V2Access.requireCreatedHere(project);
    body.read();
    var opened =
        IdempotencyKey.of(call)
            .map(key -> deployments.openOnce(project, call.actor(), key))
            .orElseGet(() -> deployments.open(project, call.actor()));
    var deployment = opened.deployment();
    return new WithHeader<>(
        view(deployment, project, opened.url()),
        "location",
        "/v2/projects/%s/deployments/%s".formatted(deployment.project(), deployment.id()));
  }

  @Route(value = "GET /v2/projects/:id/deployments", like = "agent.list")
  @Route.Doc("List deployments, newest first.")
  Page<DeploymentView> listDeployments(Call call, Project project, Parameters<Parameters.None> in) {
    var wanted = Page.Wanted.read(in, signedTokens, "deployments " + call.variable("id"));
    in.failIfAnythingIsWrong();
    var after = wanted.after().orElse("");
    var found =
        deployments.list(project).stream()
            .filter(deployment -> after.isEmpty() || place(deployment).compareTo(after) < 0)
            .sorted(Comparator.comparing(DeploymentResource::place).reversed())
            .limit(wanted.limit() + 1L)
            .toList();
    return wanted.of(
        found, DeploymentResource::place, deployment -> view(deployment, project, null));
  }

  @Route(value = "GET /v2/projects/:id/deployments/:deployment", like = "agent.get")
  @Route.Doc("Get a deployment.")
  DeploymentView getDeployment(Call call, Project project, Parameters.None query) {
    var id = call.variable("deployment");
    var deployment =
        store
            .find(id)
            .filter(found -> found.project().equals(project.getMetadata().getName()))
            .orElseThrow(
                () ->
                    Problem.notFound(
                        "There is no deployment %s in this project"
                            .formatted(Problem.shortened(id))));
    return view(deployment, project, null);
  }

  private DeploymentView view(ReleaseRequest deployment, Project project, String uploadUrl) {
    var progress = DeploymentProgress.of(deployment, agent(deployment, project), clock.instant());
    return new DeploymentView(
        deployment.id(),
        progress.state(),
        progress.message(),
        progress.url(),
        deployment.requested() == null ? null : deployment.requested().agent(),
        deployment.creator(),
        deployment.createdAt().toString(),
        deployment.expiresAt().toString(),
        uploadUrl,
        new EventAddress(signedTokens, clock).of(deployment));
  }

  private Optional<Agent> agent(ReleaseRequest deployment, Project project) {
    return deployment.requested() == null
        ? Optional.empty()
        : projects.findAgent(project, deployment.requested().agent());
  }

  private static String place(ReleaseRequest deployment) {
    return "%020d %s".formatted(deployment.createdAt().toEpochMilli(), deployment.id());
  }
}
