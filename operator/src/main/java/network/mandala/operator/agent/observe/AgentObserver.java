package network.mandala.operator.agent.observe;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.domain.DomainProof;
import network.mandala.operator.agent.decide.AgentDeletion;
import network.mandala.operator.agent.decide.data.DataJobs;
import network.mandala.operator.agent.decide.database.RestorePause;
import network.mandala.operator.agent.decide.domain.AgentCertificates;
import network.mandala.operator.agent.decide.domain.CertManagerStatus;
import network.mandala.operator.agent.decide.domain.DomainClaim;
import network.mandala.operator.agent.decide.domain.DomainRules;
import network.mandala.operator.agent.decide.domain.SharingRules;
import network.mandala.operator.agent.decide.domain.WwwAlias;
import network.mandala.operator.agent.decide.git.ReplacedAgent;
import network.mandala.operator.agent.decide.observed.AgentNames;
import network.mandala.operator.agent.decide.observed.AgentSettings;
import network.mandala.operator.agent.decide.observed.DomainDecision;
import network.mandala.operator.agent.decide.observed.LiveDeployment;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.observed.ObservedFrontend;
import network.mandala.operator.agent.decide.observed.ObservedQuota;
import network.mandala.operator.agent.decide.observed.ObservedSharing;
import network.mandala.operator.agent.decide.observed.Siblings;
import network.mandala.operator.agent.decide.plan.AgentSleep;
import network.mandala.operator.agent.decide.plan.LiveReads;
import network.mandala.operator.agent.decide.plan.ReleaseDifference;
import network.mandala.operator.agent.decide.release.AgentRevision;
import network.mandala.operator.agent.decide.release.PodCredentials;
import network.mandala.operator.agent.decide.release.References;
import network.mandala.operator.agent.decide.release.ReleaseContent;
import network.mandala.operator.agent.decide.release.SharingLinks;
import network.mandala.operator.agent.decide.traffic.AgentRoutes;
import network.mandala.operator.build.BuildQueue;
import network.mandala.operator.capacity.DiskRoom;
import network.mandala.operator.certificate.Certificates;
import network.mandala.operator.database.DatabaseEngine;
import network.mandala.operator.database.DatabaseInput;
import network.mandala.operator.domain.DomainProofs;
import network.mandala.operator.funding.LedgerClient;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.project.ProjectNames;
import network.mandala.operator.reconcile.InstalledCrds;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.Problem;
import network.mandala.operator.reconcile.WorkloadKind;
import network.mandala.operator.registry.TagAnswer;
import network.mandala.operator.registry.TagDigests;

/**
 * Reads the state of one agent. It comes from caches, but for an unready pod's symptoms, for
 * variables that change, for cert-manager's Certificates, and for work on its data.
 */
public record AgentObserver(
    AgentSettings settings,
    DomainProofs proofs,
    Certificates certificates,
    TagDigests tags,
    StoredPlans plans,
    ActivatorAddress activator,
    WildcardCertificate certificate,
    GatewayReader gateway,
    LedgerClient ledgerClient,
    AgentEventSources sources,
    SymptomReader symptoms,
    AccessReader access,
    Supplier<DiskRoom> disk,
    InstalledCrds crds) {

  public Observed observe(Agent agent, Context<Agent> context, Instant now) {
    var cached = withEarlierVariables(fromCaches(agent, context, now), context.getClient());
    return LiveReads.areNeeded(cached) ? withLiveWork(cached, context.getClient()) : cached;
  }

  public AgentDeletion observeDeletion(Agent agent, Context<Agent> context) {
    return new AgentDeletion(
        agent,
        settings,
        account(agent.getMetadata().getNamespace()),
        all(PersistentVolumeClaim.class, context),
        all(Secret.class, context));
  }

  private static Observed withEarlierVariables(Observed cached, KubernetesClient client) {
    return ReleaseDifference.neededSecret(cached)
        .map(name -> client.secrets().inNamespace(cached.namespace()).withName(name).get())
        .map(cached::withValuesOf)
        .orElse(cached);
  }

  /** Rereads the Jobs that work on data, and the pods and the Deployment that they depend on. */
  private static Observed withLiveWork(Observed cached, KubernetesClient client) {
    var namespace = cached.namespace();
    var live =
        client
            .batch()
            .v1()
            .jobs()
            .inNamespace(namespace)
            .withLabelSelector(DataJobs.SELECTOR)
            .list()
            .getItems()
            .stream()
            .collect(
                Collectors.partitioningBy(
                    job -> Labels.label(job, LabelKeys.AGENT).equals(cached.name())));
    var pods =
        client
            .pods()
            .inNamespace(namespace)
            .withLabels(Map.of(Labels.MANAGED_BY, Labels.MANDALA, LabelKeys.AGENT, cached.name()))
            .list()
            .getItems();
    return cached.withWork(
        cached.deployment() == null ? null : client.resource(cached.deployment()).get(),
        Stream.concat(
                cached.jobs().stream().filter(job -> !DataJobs.includes(job)),
                live.get(true).stream())
            .toList(),
        Stream.concat(
                cached.pods().stream()
                    .filter(pod -> !namespace.equals(pod.getMetadata().getNamespace())),
                pods.stream())
            .toList(),
        live.get(false),
        RestorePause.isDue(cached.databases()) ? loadOtherWorkloads(cached, client) : List.of());
  }

  private static List<HasMetadata> loadOtherWorkloads(Observed cached, KubernetesClient client) {
    var labels = Map.of(Labels.MANAGED_BY, Labels.MANDALA);
    var namespace = cached.namespace();
    // The Deployments first: one that has no replicas makes no pod after this look.
    var deployments =
        client.apps().deployments().inNamespace(namespace).withLabels(labels).list().getItems();
    var pods =
        client
            .pods()
            .inNamespace(namespace)
            .withLabels(labels)
            .withLabel(LabelKeys.COMPONENT, Labels.COMPONENT_AGENT)
            .list()
            .getItems();
    return Stream.<HasMetadata>concat(deployments.stream(), pods.stream())
        .filter(workload -> !Labels.label(workload, LabelKeys.AGENT).equals(cached.name()))
        .toList();
  }

  private Observed fromCaches(Agent agent, Context<Agent> context, Instant now) {
    var namespace = agent.getMetadata().getNamespace();
    var project = Namespaces.projectOf(namespace).flatMap(sources::project).orElse(null);
    var deployment = named(agent, Deployment.class, context);
    var frontend = frontend(agent, context);
    var egressProxy =
        named(AgentNames.egressProxyOf(agent.getMetadata().getName()), Deployment.class, context);
    var revisions =
        all(ControllerRevision.class, context).stream().filter(AgentRevision::isRelease).toList();
    var jobs = all(Job.class, context);
    var pods = all(Pod.class, context);
    var open = ProjectGate.of(WorkloadKind.AGENT, namespace, project);
    var activity = named(agent, Lease.class, context);
    return new Observed(
        agent,
        settings,
        open,
        deployment,
        named(agent, CronJob.class, context),
        named(agent, Ingress.class, context),
        gateway.load(context),
        frontend,
        egressProxy,
        revisions,
        all(Secret.class, context),
        jobs,
        all(StatefulSet.class, context),
        all(PersistentVolumeClaim.class, context),
        pods,
        domains(agent, project, context, now),
        new ObservedQuota(
            both(agent, sources::quotasIn),
            lacksPods(jobs, context, deployment, frontend.deployment(), egressProxy)
                ? both(agent, sources::podsIn)
                : List.of(),
            disk.get()),
        activity,
        needsActivator(agent, open) || mayUseActivator(agent, activity) ? activator.address() : "",
        tag(agent.getSpec().source().image()),
        certificate.names(),
        ledgerClient.prices().orElse(null),
        account(namespace),
        symptoms.load(pods, deployment, now),
        siblings(agent, revisions, jobs),
        access.load(agent, project, deployment, activity, now),
        plans.findFor(agent).orElse(null),
        crds.findProblem(agent)
            .map(why -> new Problem(AgentReason.INVALID_SPEC, why))
            .or(() -> ReplacedAgent.problem(agent))
            .orElse(null));
  }

  /** An older release may have other host aliases and databases than the spec. */
  private Siblings siblings(Agent agent, List<ControllerRevision> revisions, List<Job> jobs) {
    var contents =
        revisions.stream().map(revision -> AgentRevision.read(revision).content()).toList();
    var namespace = agent.getMetadata().getNamespace();
    var agents = new TreeMap<String, Agent>();
    Stream.concat(
            References.siblingsOf(agent).stream(),
            contents.stream()
                .flatMap(
                    content ->
                        Stream.concat(
                            RestorePause.owners(agent.getMetadata().getName(), content),
                            SharingLinks.owners(content))))
        .forEach(
            name -> sources.agent(namespace, name).ifPresent(other -> agents.put(name, other)));
    var addresses = new TreeMap<String, String>();
    Stream.concat(
            Stream.of(agent.getSpec().hostAliases()),
            contents.stream().map(content -> content.connectionsOrNone().hostAliases()))
        .flatMap(aliases -> aliases.values().stream())
        .forEach(
            name ->
                sources
                    .service(namespace, name)
                    .ifPresent(service -> addresses.put(name, service.getSpec().getClusterIP())));
    var servers = new TreeMap<String, StatefulSet>();
    Stream.concat(
            contents.stream()
                .flatMap(
                    content ->
                        PodCredentials.foreignSecrets(agent.getMetadata().getName(), content)
                            .stream()),
            agents.keySet().stream()
                .flatMap(
                    name ->
                        Stream.of(DatabaseEngine.values())
                            .map(engine -> DatabaseInput.name(name, engine))))
        .forEach(
            name -> sources.server(namespace, name).ifPresent(server -> servers.put(name, server)));
    var queue =
        jobs.stream().anyMatch(BuildQueue::counts)
            ? List.copyOf(sources.dockerfileBuilds())
            : List.<Job>of();
    return new Siblings(
        agents,
        addresses,
        servers,
        sources.childrenOf(agent),
        queue,
        List.of(),
        List.of(),
        sharing(agent, contents));
  }

  private ObservedSharing sharing(Agent agent, List<ReleaseContent> contents) {
    var spec = agent.getSpec();
    if (spec.storage() == null
        && spec.sharedFolders().isEmpty()
        && contents.stream().noneMatch(ReleaseContent::mountsClaims)) {
      return ObservedSharing.NONE;
    }
    var namespace = agent.getMetadata().getNamespace();
    var links = SharingLinks.of(sources.agentsIn(namespace), sources.revisionsIn(namespace));
    return links.isEmpty()
        ? ObservedSharing.NONE
        : new ObservedSharing(links, sources.claimsIn(namespace));
  }

  private TagAnswer tag(String image) {
    return image == null ? null : tags.find(image).orElse(null);
  }

  private static boolean needsActivator(Agent agent, ProjectGate project) {
    return AgentRoutes.wantsActivator(agent.getSpec())
        || (project instanceof ProjectGate.Open open && open.funds().isSuspended());
  }

  /** A failing agent does without its page if another agent has the name of the Service for it. */
  private boolean mayUseActivator(Agent agent, Lease activity) {
    var service = AgentNames.activatorServiceOf(agent.getMetadata().getName());
    return AgentSleep.recordsRequests(activity)
        || ((activity != null || AgentRoutes.isFailing(agent.getStatus()))
            && sources.agent(agent.getMetadata().getNamespace(), service).isEmpty());
  }

  private ObservedFrontend frontend(Agent agent, Context<Agent> context) {
    var name = AgentNames.frontendOf(agent.getMetadata().getName());
    return new ObservedFrontend(
        named(name, Deployment.class, context),
        named(name, Ingress.class, context),
        new FrontendHostOwner(sources).shortNameOwner(agent),
        tag(agent.getSpec().frontend() == null ? null : agent.getSpec().frontend().image()));
  }

  /** Reads the agent's namespace and, if the agent uses it, the project's build namespace. */
  private static <R> List<R> both(Agent agent, Function<String, List<R>> in) {
    var namespace = agent.getMetadata().getNamespace();
    return agent.getSpec().runtime() == null || !agent.getSpec().runtime().needsUserNamespace()
        ? in.apply(namespace)
        : Stream.concat(
                in.apply(namespace).stream(),
                Namespaces.projectOf(namespace).stream()
                    .flatMap(project -> in.apply(ProjectNames.buildsOf(project)).stream()))
            .toList();
  }

  /** Also starts the DNS lookups that are due. */
  private List<DomainDecision> domains(
      Agent agent, Project project, Context<Agent> context, Instant now) {
    var id =
        project == null || project.getStatus() == null ? null : project.getStatus().projectId();
    var judged = new LinkedHashMap<String, DomainDecision>();
    for (var claim : DomainClaim.of(agent.getSpec())) {
      var decision =
          claim.isImplied()
              ? WwwAlias.decide(
                  claim,
                  judged.get(claim.impliedBy()),
                  agent,
                  settings,
                  sources.agentsWith(claim.host()))
              : judge(agent, claim, id, now);
      var shared =
          SharingRules.describe(
              decision,
              agent.getSpec(),
              settings,
              project != null && ProjectGate.isBlocked(project),
              certificates::findAccount);
      if (certificates.isRouteRefused(claim.host())) {
        shared = SharingRules.withoutRoute(shared);
      }
      judged.put(claim.host(), withCertificate(agent, shared, context, now));
    }
    return List.copyOf(judged.values());
  }

  private DomainDecision withCertificate(
      Agent agent, DomainDecision decision, Context<Agent> context, Instant now) {
    if (settings.usesCertManager() && decision.routing() == DomainDecision.Routing.ROUTED) {
      var certificate =
          new CertManagerReader(context.getClient())
              .load(
                  agent.getMetadata().getNamespace(), all(Ingress.class, context), decision.host());
      return CertManagerStatus.describe(decision, certificate);
    }
    return settings.acme()
        ? AgentCertificates.describe(
            decision, all(Secret.class, context), certificates.failure(decision.host()), now)
        : decision;
  }

  private DomainDecision judge(Agent agent, DomainClaim claim, String projectId, Instant now) {
    var proof =
        projectId == null
            ? null
            : switch (claim.target()) {
              case AGENT -> DomainProof.ofAgent(projectId);
              case FRONTEND -> DomainProof.ofFrontend(projectId);
            };
    var decision =
        new DomainRules(agent, settings, claim.target(), proof, now)
            .decide(
                claim.host(),
                proofs.find(claim.host()).orElse(null),
                sources.agentsWith(claim.host()));
    if (decision.overdue()) {
      proofs.ask(claim.host());
    }
    return decision;
  }

  private static boolean lacksPods(
      List<Job> jobs, Context<Agent> context, Deployment... deployments) {
    return !jobs.isEmpty()
        || context
            .getSecondaryResourcesAsStream(StatefulSet.class)
            .anyMatch(
                server ->
                    server.getStatus() == null
                        || LiveDeployment.orZero(server.getStatus().getReplicas()) == 0)
        || Stream.of(deployments)
            .filter(Objects::nonNull)
            .anyMatch(it -> LiveDeployment.condition(it, "ReplicaFailure").isPresent());
  }

  private static <R extends HasMetadata> R named(
      Agent agent, Class<R> kind, Context<Agent> context) {
    return named(agent.getMetadata().getName(), kind, context);
  }

  private static <R extends HasMetadata> R named(
      String name, Class<R> kind, Context<Agent> context) {
    return context
        .getSecondaryResourcesAsStream(kind)
        .filter(child -> child.getMetadata().getName().equals(name))
        .findFirst()
        .orElse(null);
  }

  /** Sorted by name, because caches have no order. */
  private static <R extends HasMetadata> List<R> all(Class<R> kind, Context<Agent> context) {
    return context
        .getSecondaryResourcesAsStream(kind)
        .sorted(Comparator.comparing((R child) -> child.getMetadata().getName()))
        .toList();
  }

  private String account(String namespace) {
    return ledgerClient.apiKeys().flatMap(_ -> sources.projectId(namespace)).orElse("");
  }
}
