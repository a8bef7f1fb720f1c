package network.mandala.tenant.service;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.admission.Rejection;
import network.mandala.tenant.api.Endpoint;
import network.mandala.tenant.api.InvitationCode;
import network.mandala.tenant.api.TenantApi;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.exec.ExecSession;
import network.mandala.tenant.api.request.Blob;
import network.mandala.tenant.api.view.Membership;
import network.mandala.tenant.service.data.RemovedData;
import network.mandala.tenant.service.exec.ExecPod;
import network.mandala.tenant.service.exec.PodCommand;
import network.mandala.tenant.service.exec.PodSession;

/**
 * Carries out operations with the rights of its client. A refusal of that client by RBAC, or an API
 * server that is away, stays a {@link KubernetesClientException}.
 *
 * @param caller who is named in releases and tokens
 */
public record TenantService(
    KubernetesClient client,
    FieldManager manager,
    String caller,
    Installation installation,
    Clock clock,
    SecretSource secrets)
    implements TenantApi {

  public TenantService(
      KubernetesClient client,
      FieldManager manager,
      String caller,
      Installation installation,
      Clock clock) {
    this(client, manager, caller, installation, clock, SecretSource.RANDOM);
  }

  /** For one request. */
  public TenantService with(SecretSource source) {
    return new TenantService(client, manager, caller, installation, clock, source);
  }

  @Override
  public Object call(String project, Endpoint endpoint, Object[] arguments) {
    var scope = scope(project);
    var implementation =
        Stream.<Function<Scope, Object>>of(
                AgentService::new,
                ArchiveService::new,
                ReplacementService::new,
                ExportScheduleService::new,
                ProjectService::new,
                MemberService::new,
                AddressService::new,
                PushService::new,
                DeployService::new,
                ModelService::new,
                MoveService::new,
                HistoryService::new,
                VariableService::new,
                SettingService::new,
                LogService::new,
                OneOffService::new,
                DomainService::new,
                DatabaseService::new,
                JobService::new,
                RunnerService::new,
                SporeService::new,
                DepositService::new,
                BillingService::new,
                CallService::new,
                LimitService::new,
                VoucherService::new,
                StatementService::new,
                InvoiceService::new,
                TransferService::new,
                in -> new CredentialService(in, secrets),
                in -> new RemovedData(client, manager, in.namespace(), in.clock()),
                // It is last, so that no other operation loads the catalog.
                _ -> installation.templates())
            .map(service -> service.apply(scope))
            .filter(endpoint.method().getDeclaringClass()::isInstance)
            .findFirst()
            .orElseThrow();
    try {
      return endpoint.invoke(implementation, arguments);
    } catch (KubernetesClientException e) {
      throw explained(e);
    }
  }

  /** A tenant sees the project of its kubeconfig's namespace. */
  @Override
  public List<Project> listProjects() {
    return Scope.unlessForbidden(() -> client.resources(Project.class).list().getItems())
        .or(
            () ->
                Optional.ofNullable(client.getNamespace())
                    .flatMap(Namespaces::projectOf)
                    .map(own -> List.of(scope(own).readProject())))
        .orElseThrow(
            () ->
                new TenantError(
                    ErrorCode.FORBIDDEN,
                    "this kubeconfig may not list projects: name yours with --project, or set its namespace in your context"));
  }

  @Override
  public Project createProject(String name, Map<String, Object> spec) {
    manager.apply(client, Project.class, null, name, spec);
    return scope(name).original();
  }

  /** What {@link #join} would give. */
  public Membership previewJoin(InvitationCode code) {
    return new MemberService(scope(code.project())).preview(code);
  }

  @Override
  public Membership join(InvitationCode code) {
    return new MemberService(scope(code.project())).join(code);
  }

  @Override
  public void deleteProject(String project) {
    client.resource(scope(project).original()).delete();
  }

  @Override
  public void upload(String project, Blob blob, Supplier<InputStream> content) {
    new ArtifactRegistry(scope(project)).upload(blob, content);
  }

  @Override
  public void downloadOutput(String project, String job, OutputStream out) {
    new JobService(scope(project)).download(job, out);
  }

  @Override
  public ExecSession exec(
      String project, String agent, String pod, List<String> command, boolean terminal) {
    return PodSession.start(
        client, new PodCommand(findPod(project, agent, pod), command, terminal));
  }

  /** The pod that {@link #exec} would use. */
  public Pod findPod(String project, String agent, String name) {
    var scope = scope(project);
    var components =
        name == null
            ? List.of(PodLabels.COMPONENT_AGENT)
            : List.of(PodLabels.COMPONENT_AGENT, PodLabels.COMPONENT_ONE_OFF);
    var pods =
        scope.pods(agent).stream()
            .filter(
                pod ->
                    components.contains(
                        pod.getMetadata().getLabels().getOrDefault(LabelKeys.COMPONENT, "")))
            .toList();
    return switch (ExecPod.choose(scope.agent(agent), pods, Optional.ofNullable(name))) {
      case ExecPod.Found found -> found.pod();
      case ExecPod.Asleep asleep ->
          throw new TenantError(
              ErrorCode.CONFLICT,
              "The agent is scaled to zero. Wake it with a request to %s, then run the command"
                  .formatted(asleep.url()));
      case ExecPod.None none -> throw new TenantError(ErrorCode.CONFLICT, none.why());
    };
  }

  private Scope scope(String project) {
    return new Scope(client, manager, project, caller, installation, clock);
  }

  private static RuntimeException explained(KubernetesClientException e) {
    var message =
        "the cluster refused: "
            + (e.getStatus() == null ? e.getMessage() : e.getStatus().getMessage());
    // The API server writes this before the message of each rule of a CRD.
    message = ClusterRefusal.withWayOut(message.replace(" Invalid value: \"object\":", ""));
    if (Rejection.messageOf(e).isPresent() || Set.of(400, 413, 422).contains(e.getCode())) {
      return new TenantError(ErrorCode.INVALID, Rejection.messageOf(e).orElse(message), e);
    }
    return e.getCode() == HttpURLConnection.HTTP_CONFLICT || message.contains("exceeded quota")
        ? new TenantError(ErrorCode.CONFLICT, message, e)
        : e;
  }
}
