package network.mandala.operator.agent;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.project.Namespaces;
import network.mandala.operator.agent.diagnosis.QuotaDiagnosis;
import network.mandala.operator.agent.git.FetchHold;
import network.mandala.operator.agent.git.GitFetch;
import network.mandala.operator.agent.observed.Observed;
import network.mandala.operator.agent.plan.AgentDatabases;
import network.mandala.operator.agent.plan.AgentPlan;
import network.mandala.operator.agent.plan.AgentReplicas;
import network.mandala.operator.agent.plan.AgentSleep;
import network.mandala.operator.agent.plan.PlannedCommands;
import network.mandala.operator.agent.plan.RequeueDelay;
import network.mandala.operator.agent.release.AgentSecrets;
import network.mandala.operator.agent.release.GeneratedSecrets;
import network.mandala.operator.agent.status.AgentEvents;
import network.mandala.operator.agent.status.AgentStatuses;
import network.mandala.operator.build.BuildGrants;
import network.mandala.operator.reconcile.Deployments;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.Platform;
import network.mandala.operator.reconcile.Problem;
import network.mandala.operator.reconcile.StatusWriter;
import network.mandala.operator.reconcile.WorkloadKind;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies a plan. The process may die after any write; the next reconciliation continues. */
final class AgentActions {

  private static final Logger log = LoggerFactory.getLogger(AgentActions.class);

  private final Platform platform;
  private final BuildGrants grants;
  private final AgentEvents events;
  private final BuildLogArchiver buildLogs;
  private final ModelKeys modelKeys;
  private final RouteObjects routes;
  private final ClaimWriter claims;
  private final StatusWriter<AgentStatus, Agent> statusWriter =
      new StatusWriter<>(Agent::new, status -> status == null ? AgentStatus.empty() : status);

  AgentActions(
      Platform platform,
      BuildGrants grants,
      ModelKeys modelKeys,
      RouteObjects routes,
      ClaimWriter claims) {
    this.claims = claims;
    this.platform = platform;
    this.grants = grants;
    this.modelKeys = modelKeys;
    this.routes = routes;
    this.buildLogs = new BuildLogArchiver(platform.client());
    this.events = new AgentEvents(platform.events(), platform.metrics());
  }

  /** Returns a rejection by the cluster that a user can fix, or null. */
  Problem apply(AgentPlan plan, Observed observed, Context<Agent> context, Instant now) {
    var children =
        new AgentChildren(
            observed,
            input ->
                BuildGrants.withCopies(
                    grants.secret(input, observed.projectUid(), now),
                    input,
                    key -> loadSecret(observed, key.name()).map(data -> data.get(key.key()))),
            now);
    var agent = observed.agent();
    Problem fault = null;
    var desired = new ArrayList<HasMetadata>();
    var newBackups = new ArrayList<AgentClaim>();
    // Before the status records the end of the build, so that a crash in between loses no log.
    buildLogs.archive(plan, observed);
    try {
      var rest = children.desired(plan);
      claims.markRemoved(observed, plan, rest.desired(), now);
      claims.fitSizes(observed, rest.desired());
      if ((plan instanceof AgentPlan.Run run
              && !run.releases().equals(observed.status().releases()))
          || !PlannedCommands.after(observed, plan).equals(observed.status().releaseCommands())) {
        // Record a release before its pods are created, and a command's end before its Job goes.
        platform.children().apply(agent, context, children.records(plan), Set.of());
        agent = report(agent, AgentStatuses.of(observed, plan, null, now), context, now);
      }

      if (!(plan instanceof AgentPlan.Leave)) {
        modelKeys
            .desired(observed)
            .ifPresent(
                key -> {
                  desired.add(key);
                  ModelKeys.markPods(key, rest.desired());
                });
        desired.addAll(GeneratedSecrets.desired(observed));
      }
      if (!(plan instanceof AgentPlan.Leave) || FetchHold.applies(observed)) {
        GitFetch.due(observed, now)
            .map(fetch -> fetch.input(loadVariableNames(observed)))
            .ifPresent(
                fetch -> {
                  desired.add(
                      grants.secret(fetch, observed.projectName(), observed.projectUid(), now));
                  desired.add(
                      fetch.desired(
                          observed.settings().images().builder(), observed.settings().build()));
                });
      }
      desired.addAll(rest.desired());
      newBackups.addAll(BackupVolumeSizes.missing(observed, desired));
      newBackups.forEach(claim -> desired.remove(claim.claim()));
      boolean isPaused = plan instanceof AgentPlan.Run && plan.runsNoPods();
      if (isPaused) {
        // Before its template may change, so that no pod of the new one starts.
        scale(plan, observed, context, now);
      }
      platform.children().apply(agent, context, desired, routes.withHttpRoutes(rest.kinds()));
      routes.deleteLeftovers(agent, rest.kinds());
      if (rest.kinds().contains(Secret.class)) {
        AgentSecrets.replacedFiles(observed, desired)
            .forEach(secret -> platform.client().resource(secret).delete());
      }
      if (!isPaused) {
        scale(plan, observed, context, now);
      }
      retryPodCreation(plan, observed, now);
    } catch (RuntimeException e) {
      fault = WorkloadKind.AGENT.problemOrRethrow(e);
    }
    // Last, so that they take no quota from the volumes that the agent needs.
    for (var backups : newBackups) {
      claims.createForBackups(
          observed,
          backups,
          claim -> platform.children().apply(observed.agent(), context, List.of(claim), Set.of()));
    }
    report(agent, AgentStatuses.of(observed, plan, fault, now), context, now);
    claims.markInUse(observed, desired);
    return fault;
  }

  private Optional<Map<String, String>> loadSecret(Observed observed, String name) {
    return Optional.ofNullable(
            platform.client().secrets().inNamespace(observed.namespace()).withName(name).get())
        .map(Secret::getData);
  }

  private List<String> loadVariableNames(Observed observed) {
    var client = platform.client();
    return observed.spec().envFrom().stream()
        .map(
            source ->
                source.secretRef() != null
                    ? loadSecret(observed, source.secretRef().name())
                    : Optional.ofNullable(
                            client
                                .configMaps()
                                .inNamespace(observed.namespace())
                                .withName(source.configMapRef().name())
                                .get())
                        .map(ConfigMap::getData))
        .flatMap(Optional::stream)
        .flatMap(data -> data.keySet().stream())
        .toList();
  }

  /** Deletes all children but claims now, even if the registry cleanup has to wait. */
  void stop(Agent agent, Context<Agent> context) {
    claims.markAllRemoved(
        agent,
        context.getSecondaryResources(PersistentVolumeClaim.class),
        platform.clock().instant());
    if (agent.getSpec().models() != null) {
      Namespaces.projectOf(agent.getMetadata().getNamespace())
          .ifPresent(project -> modelKeys.revoke(project, agent.getMetadata().getName()));
    }
    platform.children().apply(agent, context, List.of(), routes.withHttpRoutes(AgentChildren.ALL));
    routes.deleteLeftovers(agent, AgentChildren.ALL);
    // Includes Secrets of a push that ended before the spec referenced them.
    context.getSecondaryResources(Secret.class).stream()
        .filter(secret -> AgentSecrets.holdsVariable(secret) && !secret.isMarkedForDeletion())
        .forEach(secret -> platform.client().resource(secret).delete());
  }

  private Agent report(Agent agent, AgentStatus status, Context<Agent> context, Instant now) {
    var before = agent.getStatus() == null ? AgentStatus.empty() : agent.getStatus();
    var written = statusWriter.writeAndRememberIfChanged(context, agent, status);
    if (written != agent) {
      events.observe(agent, before, status, now);
    }
    return written;
  }

  /** The replica count is written separately: see {@link AgentReplicas}. */
  private void scale(AgentPlan plan, Observed observed, Context<Agent> context, Instant now) {
    var live =
        context.getSecondaryResources(Deployment.class).stream()
            .filter(deployment -> deployment.getMetadata().getName().equals(observed.name()))
            .findFirst();
    if (live.isEmpty()) {
      return;
    }
    var replicas =
        switch (plan) {
          // Its Deployment is being deleted.
          case AgentPlan.Run run when run.target().content().isScheduled() -> OptionalInt.empty();
          case AgentPlan.Run run when run.pause() != null -> AgentReplicas.toZero(live.get());
          case AgentPlan.Run run ->
              AgentSleep.isAsleep(observed.traffic(), run, now)
                  ? toZeroUnlessRequested(observed, live.get())
                  : AgentReplicas.toWrite(observed, run.target().content(), live.get());
          case AgentPlan.Suspend suspend -> AgentReplicas.toZero(live.get());
          case AgentPlan.Leave leave -> OptionalInt.empty();
          case AgentPlan.Await await -> OptionalInt.empty();
        };
    replicas.ifPresent(count -> Deployments.scale(platform.client(), live.get(), count));
  }

  /**
   * Rereads the Lease. It is already marked asleep, so later requests wait, but the cache may miss
   * an earlier request that is on its way to a pod.
   */
  private OptionalInt toZeroUnlessRequested(Observed observed, Deployment live) {
    var replicas = AgentReplicas.toZero(live);
    if (replicas.isEmpty()) {
      return replicas;
    }
    var lease = platform.client().resource(observed.activity()).get();
    return lease != null
            && Objects.equals(
                lease.getSpec().getRenewTime(), observed.activity().getSpec().getRenewTime())
        ? replicas
        : OptionalInt.empty();
  }

  /** Touching a Deployment or StatefulSet makes its controller skip its backoff. */
  private void retryPodCreation(AgentPlan plan, Observed observed, Instant now) {
    if (plan instanceof AgentPlan.Run) {
      Stream.of(observed.deployment(), observed.frontend().deployment(), observed.egressProxy())
          .filter(Objects::nonNull)
          .filter(deployment -> QuotaDiagnosis.fitsAgain(observed, deployment))
          .forEach(deployment -> touch(deployment, now));
    }
    AgentDatabases.lackingPods(observed.databases(), plan.databases(observed))
        .forEach(server -> touch(server, now));
  }

  private void touch(HasMetadata object, Instant now) {
    var annotations = object.getMetadata().getAnnotations();
    var touched =
        annotations == null || annotations.get(ObjectAnnotations.TOUCHED) == null
            ? object.getMetadata().getCreationTimestamp()
            : annotations.get(ObjectAnnotations.TOUCHED);
    if (now.isAfter(Instant.parse(touched).plus(RequeueDelay.AFTER_REFUSAL))) {
      log.info(
          "Quota is available again: retrying pod creation for {}", object.getMetadata().getName());
      patch(
          object,
          "{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}}}"
              .formatted(ObjectAnnotations.TOUCHED, now));
    }
  }

  private void patch(HasMetadata object, String merge) {
    platform
        .client()
        .resource(object)
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withFieldManager(Labels.FIELD_MANAGER)
                .build(),
            merge);
  }
}
