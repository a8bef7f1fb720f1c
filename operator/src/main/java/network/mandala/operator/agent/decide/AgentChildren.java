package network.mandala.operator.agent.decide;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.agent.application.ImportRecord;
import network.mandala.agent.application.MoveStop;
import network.mandala.agent.volume.DataPart;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.kubernetes.tenant.OneOff;
import network.mandala.operator.agent.decide.build.BuildStep;
import network.mandala.operator.agent.decide.data.OverfullVolumes;
import network.mandala.operator.agent.decide.data.ReleaseCommands;
import network.mandala.operator.agent.decide.data.SharedClaims;
import network.mandala.operator.agent.decide.database.AgentDatabases;
import network.mandala.operator.agent.decide.database.DatabaseOneOffs;
import network.mandala.operator.agent.decide.observed.AgentSettings;
import network.mandala.operator.agent.decide.observed.LiveDeployment;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.plan.AgentFunds;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import network.mandala.operator.agent.decide.plan.AgentReplicas;
import network.mandala.operator.agent.decide.plan.DiskGate;
import network.mandala.operator.agent.decide.plan.EgressPlan;
import network.mandala.operator.agent.decide.plan.PlannedCommands;
import network.mandala.operator.agent.decide.plan.Schedules;
import network.mandala.operator.agent.decide.release.AgentRevision;
import network.mandala.operator.agent.decide.release.EnvironmentSecret;
import network.mandala.operator.agent.decide.release.FrontendImage;
import network.mandala.operator.agent.decide.release.HiddenSecret;
import network.mandala.operator.agent.decide.release.ImageResolution;
import network.mandala.operator.agent.decide.release.PodCredentials;
import network.mandala.operator.agent.decide.release.ReleaseContent;
import network.mandala.operator.agent.decide.release.SharedFolders;
import network.mandala.operator.agent.decide.release.SharingLinks;
import network.mandala.operator.agent.decide.release.Target;
import network.mandala.operator.agent.decide.traffic.AgentAccess;
import network.mandala.operator.agent.decide.traffic.AgentRoutes;
import network.mandala.operator.agent.decide.traffic.AgentTraffic;
import network.mandala.operator.agent.decide.workload.AgentAutoscaler;
import network.mandala.operator.agent.decide.workload.AgentCronJob;
import network.mandala.operator.agent.decide.workload.AgentDeployment;
import network.mandala.operator.agent.decide.workload.AgentDisruptionBudget;
import network.mandala.operator.agent.decide.workload.AgentPod;
import network.mandala.operator.agent.decide.workload.AgentService;
import network.mandala.operator.agent.decide.workload.AgentVolume;
import network.mandala.operator.agent.decide.workload.ContainerEnvironment;
import network.mandala.operator.agent.decide.workload.FrontendDeployment;
import network.mandala.operator.agent.decide.workload.OneOffJob;
import network.mandala.operator.agent.decide.workload.ReleaseJob;
import network.mandala.operator.agent.decide.workload.SharedVolumes;
import network.mandala.operator.agent.decide.workload.VolumeJob;
import network.mandala.operator.funding.ProjectFunds;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.NetworkWait;

/** The child objects that a plan needs, in the order in which they are applied. */
public record AgentChildren(Observed observed, Instant now, RandomGenerator random) {

  private static final Set<Class<? extends HasMetadata>> BUILDING =
      Set.of(Job.class, Secret.class, ControllerRevision.class);
  private static final Set<Class<? extends HasMetadata>> SUSPENDED =
      plus(
          BUILDING,
          List.of(Ingress.class, HorizontalPodAutoscaler.class, PodDisruptionBudget.class));

  /** Includes the workloads that an agent had before an import replaced it. */
  private static final Set<Class<? extends HasMetadata>> LOADING =
      plus(
          BUILDING,
          List.of(
              Deployment.class,
              CronJob.class,
              HorizontalPodAutoscaler.class,
              PodDisruptionBudget.class));

  /** Includes database servers, which would otherwise recreate their deleted volumes. */
  private static final Set<Class<? extends HasMetadata>> RECLAIMED =
      plus(SUSPENDED, List.of(StatefulSet.class, CronJob.class));

  /** Every kind of child but claims, which outlive their agent. */
  static final Set<Class<? extends HasMetadata>> ALL =
      plus(
          RECLAIMED,
          List.of(
              Lease.class,
              NetworkPolicy.class,
              EndpointSlice.class,
              Service.class,
              Deployment.class));

  /**
   * @param desired in the order in which they are applied
   * @param kinds whose other objects are pruned
   */
  record DesiredObjects(List<HasMetadata> desired, Set<Class<? extends HasMetadata>> kinds) {
    /** HTTPRoutes go wherever Ingresses do, but they are watched only with a Gateway. */
    List<AgentAction> apply(AgentSettings settings) {
      var pruned = new HashSet<>(kinds);
      if (kinds.contains(Ingress.class) && !settings.ingress().gateway().isSet()) {
        return List.of(
            new AgentAction.ApplyChildren(desired, pruned), new AgentAction.DeleteHttpRoutes());
      }
      if (kinds.contains(Ingress.class)) {
        pruned.add(HTTPRoute.class);
      }
      return List.of(new AgentAction.ApplyChildren(desired, pruned));
    }
  }

  private static Set<Class<? extends HasMetadata>> plus(
      Set<Class<? extends HasMetadata>> kinds, List<Class<? extends HasMetadata>> more) {
    return Stream.concat(kinds.stream(), more.stream()).collect(Collectors.toUnmodifiableSet());
  }

  /** The objects that store a release. They must exist before the status lists it. */
  List<HasMetadata> records(AgentPlan plan) {
    if (!(plan instanceof AgentPlan.Run run)) {
      return List.of();
    }
    var records = new ArrayList<HasMetadata>();
    environment(run.target()).ifPresent(records::add);
    run.target().content().filesOrNone().desiredSecret(observed).ifPresent(records::add);
    records.add(AgentRevision.desired(observed.names(), run.target()));
    return records;
  }

  DesiredObjects desired(AgentPlan plan) {
    var objects = unrestricted(plan);
    return new DesiredObjects(
        EgressPlan.restrict(observed, plan, objects.desired(), now, random), objects.kinds());
  }

  private DesiredObjects unrestricted(AgentPlan plan) {
    return switch (plan) {
      case AgentPlan.Leave leave -> {
        var traffic =
            AgentPlan.held(observed)
                .map(held -> AgentTraffic.whileHeld(observed.traffic(), held, now))
                .orElse(List.of());
        yield new DesiredObjects(
            traffic, traffic.isEmpty() ? Set.of() : Set.of(EndpointSlice.class));
      }
      case AgentPlan.Await await -> {
        var desired = beforeRollout(await);
        desired.addAll(databases(await));
        if (ImportRecord.isLoading(observed.agent())
            || (await.build() instanceof BuildStep.Releasing step
                && !step.needsJob()
                && new SharedFolders(observed).isOwner())) {
          // It may be waiting for the very import or agent that prepares its volume.
          volume().ifPresent(desired::add);
        }
        if (!observed.spec().hostAliases().isEmpty() && !observed.spec().ports().isEmpty()) {
          // Its address is known early, so that the other services need no restart for it.
          desired.add(AgentService.desired(observed.names(), observed.spec().ports()));
        }
        desired.addAll(oneOffs(await, null, null));
        desired.addAll(RetainedObjects.of(observed, desired, observed.status().releases()));
        yield new DesiredObjects(
            desired, ImportRecord.isLoading(observed.agent()) ? LOADING : BUILDING);
      }
      case AgentPlan.Run run -> running(run);
      case AgentPlan.Suspend suspend -> suspended(suspend);
    };
  }

  private DesiredObjects running(AgentPlan.Run run) {
    var content = run.target().content();
    var desired = beforeRollout(run);
    desired.addAll(databases(run));
    desired.addAll(records(run));
    if (run.releasing().noneMatch(BuildStep.Releasing::needsJob)) {
      volume().ifPresent(desired::add);
    }
    var pod = pod(observed, run.project(), run.target(), run.awaitsSuccessor());
    if (content.isScheduled()) {
      var cronJob = cronJob(observed, pod);
      desired.add(run.pause() == null ? cronJob : AgentCronJob.suspended(cronJob));
    } else if (content.keepsRunning() && (run.pause() == null || observed.deployment() != null)) {
      // A new Deployment begins with one pod.
      desired.add(AgentDeployment.desired(pod, observed.spec().restartedAt()));
    }
    // Callers of a protected agent must not depend on any other write.
    desired.addAll(
        AgentAccess.isProtected(observed.spec()) ? 0 : desired.size(),
        AgentTraffic.desired(observed.traffic(), run, now));
    if (content.hasFrontend()) {
      var spec = observed.spec().frontend();
      desired.add(
          frontend(observed, run.project(), content).desired(spec == null ? 1 : spec.replicas()));
      if (spec != null && spec.replicas() > 1) {
        desired.add(AgentDisruptionBudget.ofFrontend(observed.names()));
      }
      desired.add(AgentService.ofFrontend(observed.names()));
      desired.addAll(AgentRoutes.frontendRoutes(observed.traffic()));
    }
    if (content.keepsRunning() && AgentReplicas.isAutoscaled(observed, content)) {
      desired.add(AgentAutoscaler.desired(observed.names(), observed.spec().scaling()));
    }
    // Pods that must share a node can leave it only together.
    if (content.keepsRunning()
        && !content.mountsClaims()
        && AgentReplicas.maySpread(observed, content)) {
      desired.add(AgentDisruptionBudget.desired(observed.names()));
    }
    desired.addAll(oneOffs(run, run.project(), run.target()));
    desired.addAll(RetainedObjects.of(observed, desired, run.releases()));
    return new DesiredObjects(desired, ALL);
  }

  /** Deployments stay at zero replicas; the agent's records which release ran. */
  private DesiredObjects suspended(AgentPlan.Suspend suspend) {
    var desired = new ArrayList<HasMetadata>(PlannedCommands.keptJobs(observed, suspend));
    if (suspend.target() != null
        && suspend.target().content().keepsRunning()
        && observed.deployment() != null) {
      desired.add(deployment(observed, suspend.project(), suspend.target()));
    }
    if (suspend.target() != null
        && suspend.target().content().isScheduled()
        && observed.schedule() != null) {
      desired.add(
          AgentCronJob.suspended(
              cronJob(observed, pod(observed, suspend.project(), suspend.target()))));
    }
    desired.addAll(databases(suspend));
    if (suspend.why().reason() == AgentReason.VOLUME_OVERFULL) {
      // So that a larger size reaches the claim.
      volume().ifPresent(desired::add);
    }
    if (!suspend.project().funds().isSuspended()
        && OverfullVolumes.allowsCleanup(observed, suspend.project())) {
      desired.addAll(oneOffs(suspend, suspend.project(), suspend.target()));
    }
    if (suspend.target() != null
        && suspend.target().content().hasFrontend()
        && observed.frontend().deployment() != null) {
      desired.add(frontend(observed, suspend.project(), suspend.target().content()).desired(0));
    }
    if (AgentFunds.isUnpaid(observed.traffic())) {
      desired.addAll(AgentRoutes.activator(observed.traffic()));
      desired.addAll(AgentRoutes.routes(observed.traffic()));
      if (observed.spec().frontend() != null) {
        desired.addAll(AgentRoutes.frontendRoutes(observed.traffic()));
      }
    }
    desired.addAll(RetainedObjects.of(observed, desired, observed.status().releases()));
    return new DesiredObjects(
        desired,
        suspend.project().funds().stage() == ProjectFunds.Stage.RECLAIMED ? RECLAIMED : SUSPENDED);
  }

  public static Deployment deployment(Observed observed, ProjectGate.Open project, Target target) {
    return AgentDeployment.desired(pod(observed, project, target), observed.spec().restartedAt());
  }

  public static CronJob cronJob(Observed observed, AgentPod pod) {
    return AgentCronJob.desired(
        pod,
        Schedules.timeout(pod.target().content().schedule(), observed.status()),
        observed.spec().restartedAt());
  }

  public static AgentPod pod(Observed observed, ProjectGate.Open project, Target target) {
    return pod(observed, project, target, false);
  }

  private static AgentPod pod(
      Observed observed, ProjectGate.Open project, Target target, boolean successorIsNear) {
    return new AgentPod(
        observed.names(),
        observed.settings(),
        project,
        target,
        ImageResolution.forPods(observed, target),
        new ContainerEnvironment(
            observed.names(),
            observed.spec(),
            observed.settings(),
            PodCredentials.of(observed, target, successorIsNear)),
        sharesProcesses(observed, target),
        claimName(observed),
        observed.siblings().addresses(),
        new SharedVolumes(
            new SharedClaims(observed, target.content()).names(),
            volumeGroup(observed, target),
            new SharedFolders(observed).haveManagedOwners(SharingLinks.owners(target.content()))));
  }

  /** Pods are not replaced only because their last sharer has gone. */
  private static String volumeGroup(Observed observed, Target target) {
    return new SharedFolders(observed)
        .group()
        .or(
            () ->
                Optional.ofNullable(observed.deployment())
                    .filter(running -> LiveDeployment.podsOf(running).equals(target.podsId()))
                    .map(running -> running.getSpec().getTemplate().getMetadata().getLabels())
                    .map(labels -> labels.get(LabelKeys.VOLUME_GROUP)))
        .orElse("");
  }

  private static String claimName(Observed observed) {
    return observed.volumes().nameFor(observed.names().volume());
  }

  /**
   * PID 1 ignores signals that it does not handle, and most programs handle none. With a shared
   * process namespace the pause container is PID 1 and reaps children. Third-party images are
   * excluded: their own init may insist on being PID 1.
   */
  private static boolean sharesProcesses(Observed observed, Target target) {
    var running = observed.deployment();
    if (running != null && LiveDeployment.podsOf(running).equals(target.podsId())) {
      // The spec may already describe the next release; do not replace these pods for it.
      var pod = running.getSpec().getTemplate().getSpec();
      return pod != null && Boolean.TRUE.equals(pod.getShareProcessNamespace());
    }
    var runtime = observed.spec().runtime();
    return runtime != null && !runtime.needsUserNamespace();
  }

  public static FrontendDeployment frontend(
      Observed observed, ProjectGate.Open project, ReleaseContent content) {
    return new FrontendDeployment(
        observed.names(), observed.settings(), project, FrontendImage.forPods(observed, content));
  }

  /** Without a target, only those of databases and of the volume. */
  private List<Job> oneOffs(AgentPlan plan, ProjectGate.Open project, Target target) {
    var jobs = new ArrayList<Job>();
    for (var request : OneOff.active(observed.agent(), now)) {
      if (request.target().equals(OneOff.RELEASE)
          && target != null
          && MoveStop.of(observed.agent()).isEmpty()) {
        var job = OneOffJob.ofRelease(pod(observed, project, target), request);
        if (plan instanceof AgentPlan.Suspend) {
          NetworkWait.skipDatabases(job.getSpec().getTemplate().getSpec());
        }
        jobs.add(job);
      }
      if (request.target().equals(OneOff.VOLUME)
          && observed.project() instanceof ProjectGate.Open open) {
        jobs.add(volumeJob(open).desired(request));
      }
      for (var database : plan.databases(observed)) {
        if (request.target().equals(database.engine().word())) {
          DatabaseOneOffs.pod(
                  observed.databases(), database, OneOff.jobName(observed.name(), request.id()))
              .ifPresent(pod -> jobs.add(OneOffJob.of(observed.names(), request, pod, Map.of())));
        }
      }
    }
    return jobs;
  }

  private VolumeJob volumeJob(ProjectGate.Open project) {
    return new VolumeJob(
        observed.agent(),
        observed.names(),
        project,
        observed.settings().images().builder(),
        claimName(observed),
        new SharedFolders(observed).group().orElse(""),
        observed.spec().egress() == null ? List.of() : HiddenSecret.of(observed));
  }

  private List<HasMetadata> databases(AgentPlan plan) {
    var admitted =
        plan.databases(observed).stream()
            .filter(
                database -> DiskGate.admits(observed, DataPart.valueOf(database.engine().name())))
            .toList();
    return AgentDatabases.desired(
        observed.databases(), admitted, plan instanceof AgentPlan.Suspend, random);
  }

  private Optional<HasMetadata> volume() {
    return Optional.ofNullable(observed.spec().storage())
        .filter(_ -> DiskGate.admits(observed, DataPart.STORAGE))
        .map(storage -> AgentVolume.desired(observed.names(), claimName(observed), storage));
  }

  private List<HasMetadata> beforeRollout(AgentPlan plan) {
    var objects = new ArrayList<>(new BuildActions(observed.builds(), plan.build()).children(now));
    var kept = PlannedCommands.keptJobs(observed, plan);
    objects.addAll(kept);
    var starting = plan.releasing().filter(BuildStep.Releasing::needsJob).findFirst();
    if (starting.isPresent() && observed.project() instanceof ProjectGate.Open project) {
      var target = starting.get().target();
      environment(target).ifPresent(objects::add);
      target.content().filesOrNone().desiredSecret(observed).ifPresent(objects::add);
      if (!target.equals(plan.target())) {
        // So that the release keeps its ID, and with it its run, through a move of the registry.
        objects.add(AgentRevision.desired(observed.names(), target));
      }
      volume().ifPresent(objects::add);
      var name = ReleaseCommands.jobName(observed, target);
      if (kept.stream().noneMatch(job -> job.getMetadata().getName().equals(name))) {
        objects.add(ReleaseJob.desired(name, pod(observed, project, target), observed.spec()));
      }
    }
    return objects;
  }

  /** The Secret of an older release cannot be recreated from the spec. */
  private Optional<Secret> environment(Target target) {
    var env = observed.spec().env();
    return Optional.of(target.content().envSecret())
        .filter(
            name -> !name.isEmpty() && name.equals(EnvironmentSecret.nameFor(observed.name(), env)))
        .map(_ -> EnvironmentSecret.desired(observed.names(), env));
  }
}
