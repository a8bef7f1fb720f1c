package network.mandala.tenant.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mandala.crds.project.Admin;
import network.mandala.crds.project.Balance;
import network.mandala.crds.project.Network;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.crds.project.Role;
import network.mandala.http.Json;
import network.mandala.identity.HexId;
import network.mandala.tenant.api.Effect;
import network.mandala.tenant.api.Endpoint;
import network.mandala.tenant.api.InvitationCode;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.Projects;
import network.mandala.tenant.api.TenantApi;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.exec.ExecSession;
import network.mandala.tenant.api.request.Blob;
import network.mandala.tenant.api.view.Membership;

/**
 * Sends operations to a bridge. A name is looked up once, among the projects that the caller
 * created or accepted. Thread-safe.
 */
public final class TenantClient implements TenantApi {
  private static final String PROJECTS = BridgeClient.path("projects");
  private static final Pattern NOT_READY =
      Pattern.compile("Project ([0-9a-f]{32}) is not ready yet");
  private final BridgeClient bridge;
  private final Map<String, String> ids = new ConcurrentHashMap<>();

  /** Null: each call resolves its project. */
  private final String resolvedId;

  public TenantClient(BridgeClient bridge) {
    this(bridge, null);
  }

  private TenantClient(BridgeClient bridge, String resolvedId) {
    this.bridge = bridge;
    this.resolvedId = resolvedId;
  }

  @Override
  public Projects projectToLeave(String project) {
    return new ProjectApi(new TenantClient(bridge, idToLeave(project)), project).projects();
  }

  @Override
  public Object call(String project, Endpoint endpoint, Object[] arguments) {
    var id = resolvedId == null ? idFor(endpoint, project) : resolvedId;
    var path = endpoint.path(id);
    var request = endpoint.writeRequest(arguments);
    try {
      return endpoint.readResult(
          endpoint.operation().effect() == Effect.READS
              ? bridge.post(path, request)
              : bridge.postOnce(path, request));
    } catch (TenantError e) {
      // The bridge knows a project by its ID, and the caller by its name.
      throw new TenantError(
          e.code(), e.getMessage().replace("project " + id, "project " + project), e);
    }
  }

  @Override
  public List<Project> listProjects() {
    return bridge.all(PROJECTS).stream().map(this::project).toList();
  }

  @Override
  public List<Project> listInvitations() {
    return bridge.all(PROJECTS + "?invited=true").stream().map(this::project).toList();
  }

  @Override
  public Project createProject(String name, Map<String, Object> spec) {
    TenantError.require(
        spec.isEmpty(),
        "the provider sets a project's quota: leave --cpu, --memory, --storage, --gpu, --pods and --display-name out");
    return findOrCreate(name, Map.of("name", name));
  }

  @Override
  public Project createInvitedProject(String name, String invitation) {
    return findOrCreate(name, Map.of("name", name, "invitation", invitation));
  }

  private Project findOrCreate(String name, Map<String, String> request) {
    var project = find(name).orElseGet(() -> create(name, request));
    ids.put(name, project.getMetadata().getName());
    return project;
  }

  /** The bridge keeps a project that is not ready in time, and callers may wait longer for it. */
  private Project create(String name, Map<String, String> request) {
    try {
      return project(bridge.post(PROJECTS, request));
    } catch (TenantError e) {
      if (e.code() != ErrorCode.UNAVAILABLE) {
        throw e;
      }
      // The list comes from a cache that may lack a new project, but a read by ID does not.
      var kept = NOT_READY.matcher(e.getMessage());
      return kept.lookingAt()
          ? project(bridge.get(BridgeClient.path("projects", kept.group(1))))
          : find(name).orElseThrow(() -> e);
    }
  }

  @Override
  public Membership join(InvitationCode code) {
    return Json.PLAIN.convertValue(
        bridge.post(
            BridgeClient.path("projects", code.project(), "join"), Map.of("code", code.reveal())),
        Membership.class);
  }

  @Override
  public void deleteProject(String project) {
    bridge.delete(BridgeClient.path("projects", id(project)));
  }

  @Override
  public void upload(String project, Blob blob, Supplier<InputStream> content) {
    bridge.upload(
        bridge
            .post(BridgeClient.path("projects", id(project), "uploads"), Map.of("blob", blob))
            .path("url")
            .asText(),
        blob.sizeBytes(),
        content);
  }

  @Override
  public void downloadOutput(String project, String job, OutputStream out) {
    bridge.download(
        bridge
            .post(BridgeClient.path("projects", id(project), "downloads"), Map.of("job", job))
            .path("url")
            .asText(),
        out);
  }

  @Override
  public ExecSession exec(
      String project, String agent, String pod, List<String> command, boolean terminal) {
    var body = Json.object().put("pod", pod).removeNulls();
    command.forEach(body.putArray("command")::add);
    return BridgeSession.start(
        bridge, BridgeClient.path("projects", id(project), "agents", agent), body, terminal);
  }

  private String idFor(Endpoint endpoint, String project) {
    return switch (endpoint.name()) {
      case "member.accept" -> idToAccept(project);
      case "member.leave" -> idToLeave(project);
      default -> id(project);
    };
  }

  /** An invitation is known only by its ID, because its name is somebody else's choice. */
  private String idToAccept(String project) {
    TenantError.require(
        HexId.isValid(project) || hasId(listInvitations(), project),
        "you have no invitation with the ID %s: take it from 'mandala project invitations'"
            .formatted(project));
    return project;
  }

  /** The ID of a project that the provider has named may also be the name of another one. */
  private String idToLeave(String project) {
    return HexId.isValid(project)
            || hasId(listInvitations(), project)
            || hasId(listProjects(), project)
        ? project
        : id(project);
  }

  private static boolean hasId(List<Project> projects, String id) {
    return projects.stream().anyMatch(project -> project.getMetadata().getName().equals(id));
  }

  private String id(String project) {
    return HexId.isValid(project)
        ? project
        : ids.computeIfAbsent(
            project,
            name ->
                find(name)
                    .orElseThrow(
                        () ->
                            new TenantError(
                                ErrorCode.NOT_FOUND,
                                "there is no project %1$s of your key or token at %2$s: see 'mandala project list', and 'mandala project invitations'"
                                    .formatted(name, bridge.url())))
                    .getMetadata()
                    .getName());
  }

  private Optional<Project> find(String name) {
    var found =
        listProjects().stream()
            .filter(
                project ->
                    name.equals(project.getSpec().displayName())
                        || name.equals(project.getMetadata().getName()))
            .toList();
    TenantError.require(
        found.size() <= 1,
        "several projects are called %s; say which by id: %s"
            .formatted(
                name,
                found.stream()
                    .map(project -> project.getMetadata().getName())
                    .collect(Collectors.joining(", "))));
    return found.stream().findFirst();
  }

  /** The resource as far as the bridge shows it. */
  private Project project(JsonNode view) {
    var project = new Project();
    project.setMetadata(
        new ObjectMetaBuilder()
            .withName(view.path("id").asText())
            .withCreationTimestamp(view.path("createdAt").textValue())
            .build());
    project.setSpec(
        new ProjectSpec(
            view.path("name").asText(),
            Json.PLAIN.convertValue(view.path("network"), Network.class),
            view.has("invitedBy")
                ? List.of(
                    new Admin(
                        bridge.identityKey(),
                        Json.PLAIN.convertValue(view.path("role"), Role.class),
                        view.path("invitedBy").asText()))
                : null,
            null,
            null,
            null,
            null));
    project.setStatus(
        new ProjectStatus(
            null,
            view.path("id").asText(),
            null,
            null,
            view.has("balance")
                ? Json.PLAIN.convertValue(view.path("balance"), Balance.class)
                : null,
            view.path("agents").asInt(),
            List.of(ready(view))));
    return project;
  }

  private static Condition ready(JsonNode view) {
    return new ConditionBuilder()
        .withType("Ready")
        .withStatus(view.path("state").asText().equals("READY") ? "True" : "False")
        .withReason(view.path("state").asText())
        .withMessage(view.path("message").textValue())
        .build();
  }
}
