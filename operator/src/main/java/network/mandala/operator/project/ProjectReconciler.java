package network.mandala.operator.project;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LimitRange;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectReason;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.kubernetes.tenant.FirstDeposit;
import network.mandala.kubernetes.tenant.ProjectCopy;
import network.mandala.operator.canary.Canary;
import network.mandala.operator.funding.FundingAssessment;
import network.mandala.operator.funding.LedgerClient;
import network.mandala.operator.reconcile.Events;
import network.mandala.operator.reconcile.Fault;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.Platform;
import network.mandala.operator.reconcile.StatusWriter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reconciles a project's namespace and everything in it except workloads. */
@ControllerConfiguration(name = "project")
final class ProjectReconciler implements Reconciler<Project>, Cleaner<Project> {

  private static final Logger log = LoggerFactory.getLogger(ProjectReconciler.class);
  private static final Duration SOON = Duration.ofSeconds(5);
  private static final Duration AFTER_REFUSAL = Duration.ofSeconds(30);

  private static final Set<Class<? extends HasMetadata>> CHILDREN =
      Set.of(
          NetworkPolicy.class,
          ResourceQuota.class,
          LimitRange.class,
          Secret.class,
          ServiceAccount.class,
          RoleBinding.class);

  private final Platform platform;
  private final ProjectSettings settings;
  private final CredentialIssuer issuer;
  private final ProjectObserver observer;
  private final ProjectRemoval removal;
  private final ProjectEventSources eventSources;
  private final Canary canary;
  private final LedgerClient ledgerClient;
  private final VolumeReclaim reclaim;
  private final NodeWatch nodes;
  private final PodSecurityCheck podSecurity;
  private final StatusWriter<ProjectStatus, Project> statusWriter =
      new StatusWriter<>(Project::new, ProjectStatuses::ours);

  ProjectReconciler(
      Platform platform,
      ProjectSettings settings,
      CredentialIssuer issuer,
      RepositoryRemover repositories,
      ProjectEventSources eventSources,
      LedgerClient ledgerClient,
      Canary canary,
      PodSecurityCheck podSecurity) {
    this.podSecurity = podSecurity;
    this.platform = platform;
    this.settings = settings;
    this.issuer = issuer;
    this.observer = new ProjectObserver(platform.client(), settings.config().build().dockerfile());
    this.removal = new ProjectRemoval(platform.client(), observer, repositories);
    this.eventSources = eventSources;
    this.canary = canary;
    this.ledgerClient = ledgerClient;
    this.reclaim = new VolumeReclaim(platform, ledgerClient);
    this.nodes = new NodeWatch(settings.config().network().deniedCidrs());
  }

  @Override
  public List<EventSource<?, Project>> prepareEventSources(EventSourceContext<Project> context) {
    var sources = new ArrayList<>(eventSources.of(context));
    sources.add(nodes.eventSource(context));
    return sources;
  }

  @Override
  public UpdateControl<Project> reconcile(Project project, Context<Project> context) {
    var now = platform.clock().instant();
    if (Canary.is(project)) {
      statusWriter.writeAndRememberIfChanged(context, project, canary.reconciled(project, now));
      return UpdateControl.noUpdate();
    }
    ledgerClient.recordBlock(project, ProjectStatuses.projectId(project));
    var observed = observer.observe(project, agentsOf(project), context);
    var refusal = ledgerClient.claimAccount(project, ProjectStatuses.projectId(project));
    if (refusal.isPresent()) {
      return refuse(project, context, observed, refusal.get().reason(), refusal.get().message());
    }
    var misread = platform.crds().findProblem(project);
    if (misread.isPresent()) {
      return refuse(project, context, observed, ProjectReason.INVALID_SPEC, misread.get());
    }
    var offer =
        settings.config().userNamespaces()
            ? UserNamespaceOffer.of(observed.spec().isolation(), podSecurity.result(), nodes.all())
            : UserNamespaceOffer.OFF;
    if (FirstDeposit.isAwaitedEmpty(project)
        && observed.namespace() instanceof Observed.NamespaceState.Absent) {
      var funding = assess(project);
      if (DepositStatus.isShort(project, funding)) {
        report(
            project,
            offer.addTo(DepositStatus.awaiting(project, null, funding, now), project, now),
            context);
        return after(settings.config().reconcile().driftCheck());
      }
    }
    var credentials =
        issuer.keepOrMint(observed.name(), observed.uid(), secrets(observed.name(), context));
    var plan =
        ProjectPlan.decide(
            observed, credentials, settings.withNodeAddresses(nodes.exposed()).with(offer));
    return switch (plan) {
      case ProjectPlan.Run run -> {
        var configMaps =
            run.children().stream().collect(Collectors.partitioningBy(ConfigMap.class::isInstance));
        platform.children().apply(project, context, configMaps.get(false), CHILDREN);
        var funding = assess(project);
        var status =
            DepositStatus.isShort(project, funding)
                ? DepositStatus.awaiting(
                    project, Namespaces.ofProject(observed.name()), funding, now)
                : ProjectStatuses.ready(
                    project, settings.config().registry().host(), observed.agents(), funding, now);
        var ready = offer.addTo(status, project, now);
        // Before the status, so that a project that is ready can be used.
        platform
            .children()
            .apply(
                project,
                context,
                Stream.concat(configMaps.get(true).stream(), Stream.of(copy(project, ready)))
                    .toList(),
                Set.of(ConfigMap.class));
        report(project, ready, context);
        // Only after the status and the event have said so.
        if (funding.isReclaimed() && project.getSpec().block() == null) {
          reclaim.run(project);
        }
        yield after(requeueDelay(now, credentials.renewAt(), funding));
      }
      case ProjectPlan.Refuse refuse ->
          refuse(project, context, observed, refuse.reason(), refuse.fix());
      case ProjectPlan.Wait wait -> {
        report(project, notReady(project, wait.reason(), wait.message()), context);
        yield after(SOON);
      }
    };
  }

  private UpdateControl<Project> refuse(
      Project project,
      Context<Project> context,
      Observed observed,
      ProjectReason reason,
      String fix) {
    var status = notReady(project, reason, fix);
    if (observed.namespace() instanceof Observed.NamespaceState.Ours) {
      platform.children().apply(project, context, List.of(copy(project, status)), Set.of());
    }
    report(project, status, context);
    return after(AFTER_REFUSAL);
  }

  private FundingAssessment assess(Project project) {
    return ledgerClient.registerAndAssess(
        project,
        ProjectStatuses.projectId(project),
        Namespaces.ofProject(project.getMetadata().getName()),
        ProjectStatuses.ours(project.getStatus()));
  }

  @Override
  public DeleteControl cleanup(Project project, Context<Project> context) {
    if (Canary.is(project)) {
      return DeleteControl.defaultDelete();
    }
    try {
      return remove(project, context);
    } catch (RuntimeException e) {
      // The SDK does not call updateErrorStatus for a failed cleanup; it only retries.
      Fault.classify(e).logTo(log);
      throw e;
    }
  }

  private DeleteControl remove(Project project, Context<Project> context) {
    return switch (removal.advance(project)) {
      case ProjectRemoval.Step.Done done ->
          ledgerClient.close(project, ProjectStatuses.projectId(project))
              ? DeleteControl.defaultDelete()
              : remain(
                  project,
                  context,
                  new ProjectRemoval.Step.Waiting(
                      ProjectReason.LEDGER_UNAVAILABLE,
                      "The project's resources are deleted, but its account cannot be closed because the ledger is unavailable. Retrying."));
      case ProjectRemoval.Step.Waiting waiting -> remain(project, context, waiting);
    };
  }

  private DeleteControl remain(
      Project project, Context<Project> context, ProjectRemoval.Step.Waiting waiting) {
    var agents = agentsOf(project).size();
    var status =
        ProjectStatuses.deleting(
            project, agents, waiting.reason(), waiting.message(), platform.clock().instant());
    report(project, status, context);
    return DeleteControl.noFinalizerRemoval().rescheduleAfter(SOON);
  }

  @Override
  public ErrorStatusUpdateControl<Project> updateErrorStatus(
      Project project, Context<Project> context, Exception e) {
    var fault = Fault.classify(e);
    return switch (fault) {
      case Fault.UserError user -> {
        var reason =
            user.reason().equals(Fault.INVALID_SPEC)
                ? ProjectReason.INVALID_SPEC
                : ProjectReason.CLUSTER_REFUSED;
        report(project, notReady(project, reason, user.fix()), context);
        yield ErrorStatusUpdateControl.<Project>noStatusUpdate().rescheduleAfter(AFTER_REFUSAL);
      }
      case Fault.Transient passing -> {
        fault.logTo(log);
        yield ErrorStatusUpdateControl.defaultErrorProcessing();
      }
      case Fault.Bug bug -> {
        fault.logTo(log);
        yield ErrorStatusUpdateControl.defaultErrorProcessing();
      }
    };
  }

  private void report(Project project, ProjectStatus status, Context<Project> context) {
    var written = statusWriter.writeAndRememberIfChanged(context, project, status);
    if (written != project) {
      recordTransitions(project, status);
    }
  }

  private void recordTransitions(Project project, ProjectStatus status) {
    ProjectEvents.between(ProjectStatuses.ours(project.getStatus()), status)
        .forEach(
            now -> {
              log.info("{}: {}", now.getReason(), now.getMessage());
              platform
                  .events()
                  .record(
                      project,
                      ProjectEvents.isWarning(now) ? Events.Type.WARNING : Events.Type.NORMAL,
                      now.getReason(),
                      now.getMessage());
            });
  }

  private List<Agent> agentsOf(Project project) {
    return eventSources.agents().of(project, platform.client());
  }

  private ProjectStatus notReady(Project project, ProjectReason reason, String message) {
    if (FirstDeposit.isAwaited(project)) {
      return DepositStatus.failing(project, reason, message, platform.clock().instant());
    }
    return ProjectStatuses.notReady(
        project,
        settings.config().registry().host(),
        agentsOf(project).size(),
        reason,
        message,
        platform.clock().instant());
  }

  private static UpdateControl<Project> after(Duration delay) {
    return UpdateControl.<Project>noUpdate().rescheduleAfter(delay);
  }

  private static Map<String, Secret> secrets(String project, Context<Project> context) {
    return context.getSecondaryResources(Secret.class).stream()
        .filter(s -> s.getMetadata().getNamespace().equals(Namespaces.ofProject(project)))
        .collect(Collectors.toMap(s -> s.getMetadata().getName(), Function.identity()));
  }

  /** The time until the next drift check, credential renewal or volume reclaim. */
  private Duration requeueDelay(Instant now, Instant renewAt, FundingAssessment funding) {
    var driftCheck = settings.config().reconcile().driftCheck();
    var next =
        Stream.of(renewAt, funding.reclaimAt())
            .filter(Objects::nonNull)
            .map(at -> Duration.between(now, at))
            .filter(wait -> wait.compareTo(driftCheck) < 0)
            .min(Duration::compareTo)
            .orElse(driftCheck);
    return next.compareTo(SOON) < 0 ? SOON : next;
  }

  private ConfigMap copy(Project project, ProjectStatus status) {
    var name = project.getMetadata().getName();
    var copy =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withName(ProjectCopy.NAME)
            .withNamespace(Namespaces.ofProject(name))
            .withLabels(Labels.ofProject(name))
            .endMetadata()
            .addToData(ProjectCopy.PROJECT, ProjectCopy.of(project, status).toString());
    copy.addToData(
        ProjectCopy.POSTGRES_VERSIONS,
        String.join(" ", new TreeSet<>(settings.config().images().postgres().keySet())));
    var tee = settings.config().tee().runtimeClassName();
    if (!tee.isEmpty() && tee.equals(project.getSpec().isolation().runtimeClassName())) {
      copy.addToData(ProjectCopy.CONFIDENTIAL, "true");
    }
    var bridge = settings.config().bridge();
    return (bridge.enabled() && !bridge.url().isEmpty()
            ? copy.addToData(ProjectCopy.BRIDGE_URL, bridge.url())
            : copy)
        .build();
  }
}
