package network.mandala.operator.agent;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mandala.agent.application.Applications;
import network.mandala.agent.application.ServicePin;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.operator.agent.domain.AgentCertificates;
import network.mandala.operator.agent.git.FetchHold;
import network.mandala.operator.agent.git.GitChange;
import network.mandala.operator.agent.git.GitFetch;
import network.mandala.operator.agent.git.PlanChange;
import network.mandala.operator.agent.observed.Observed;
import network.mandala.operator.agent.plan.AgentAccess;
import network.mandala.operator.agent.plan.AgentPlan;
import network.mandala.operator.agent.plan.AgentTraffic;
import network.mandala.operator.agent.plan.BuildStep;
import network.mandala.operator.agent.plan.Builds;
import network.mandala.operator.agent.plan.DatabaseTurn;
import network.mandala.operator.agent.plan.DatabaseWork;
import network.mandala.operator.agent.plan.EgressPlan;
import network.mandala.operator.agent.plan.PlannedCommands;
import network.mandala.operator.agent.plan.StartingPods;
import network.mandala.operator.agent.status.AgentStatuses;
import network.mandala.operator.agent.status.ScheduledRuns;
import network.mandala.operator.build.BuildInput;
import network.mandala.operator.build.BuildQueue;
import network.mandala.operator.build.PodlessBuild;
import network.mandala.operator.certificate.CertificateRequest;
import network.mandala.operator.image.TopLayerImages;
import network.mandala.operator.reconcile.Labels;

/**
 * Everything that one reconcile of an agent does, in its order. It is a pure function of what is
 * observed, and nothing acts beside it. The process may die after any write.
 */
record AgentDecision(AgentPlan plan, List<Action> actions) {
  /** One effect. {@link AgentEffects} carries it out. */
  sealed interface Action {}

  /**
   * @param behindProxy puts the live routes behind the access proxy
   * @param exposed routes that are deleted unless that succeeds for them
   */
  record CloseRoutes(List<HasMetadata> behindProxy, List<HasMetadata> exposed) implements Action {}

  /** If it changes the Agent, nothing follows it. */
  record WritePlan(PlanChange change) implements Action {}

  /** Starts to read a repository's plan from the registry. The answer wakes the agent. */
  record LoadPlan(String digest) implements Action {}

  record ChangeAgents(GitChange change) implements Action {}

  /** The service follows its main agent's rollback. That changes the spec, so nothing follows. */
  record Pin(ServicePin pin) implements Action {}

  /** The main agent becomes the service's owner, so that Kubernetes deletes them together. */
  record Adopt(Agent main) implements Action {}

  /** The agent is no longer a service, so it must outlive this owner. */
  record Disown(OwnerReference owner) implements Action {}

  /** If it yields an image, the plan is outdated, and nothing follows. */
  record BuildWithoutPod(BuildInput input, TopLayerImages.Request request) implements Action {}

  /** Writes the children and the status. */
  record ApplyPlan() implements Action {}

  record StopJob(Job job) implements Action {}

  /**
   * The Job or the credential of a fetch that has ended or is outdated, or an unwanted egress
   * proxy.
   */
  record DeleteLeftover(HasMetadata object) implements Action {}

  record ResumeJob(Job job) implements Action {}

  /** Annotates the Agent with the requests that have got their Jobs. */
  record MarkRequests(Map<String, String> annotations) implements Action {}

  record ResolveTag(String image) implements Action {}

  /** The status has all digests, so the next push may look its tags up anew. */
  record ForgetTags() implements Action {}

  record OrderCertificate(CertificateRequest request) implements Action {}

  record CleanUpChallenges() implements Action {}

  /** Other agents that claim the domain may gain or lose it. */
  record WakeClaimants(String domain) implements Action {}

  record WakeFrontends() implements Action {}

  /** The status that this pass writes calls for another, and its own write causes no event. */
  record WakeSelf() implements Action {}

  record AttachForwarder(Pod pod, int port) implements Action {}

  static AgentDecision of(Observed observed, Instant now) {
    var plan = AgentPlan.decide(observed, now);
    // First, since a plan may leave the children alone, and any other write may fail.
    var actions = new ArrayList<Action>(closing(observed).stream().toList());
    PlanChange.ofLastingFields(observed).map(WritePlan::new).ifPresent(actions::add);
    if (observed.misread() != null) {
      // It may only be stopped, because a field that is unknown here may close it or keep its data.
      actions.add(new ApplyPlan());
      return new AgentDecision(plan, actions);
    }
    // Before any step that may fail or end the list, because its data depends on it.
    var formerOwner = Applications.formerOwner(observed.agent()).map(Disown::new);
    if (formerOwner.isPresent() && !(plan instanceof AgentPlan.Suspend)) {
      actions.add(formerOwner.get());
      return new AgentDecision(plan, actions);
    }
    var main = observed.main().filter(found -> !found.isMarkedForDeletion());
    var pin = main.flatMap(found -> ServicePin.due(observed.agent(), found)).map(Pin::new);
    // A stop comes first, so that it does not depend on this write.
    if (pin.isPresent() && !(plan instanceof AgentPlan.Suspend)) {
      actions.add(pin.get());
      return new AgentDecision(plan, actions);
    }
    var planned = PlanChange.of(observed, now);
    if (planned.isPresent()) {
      actions.add(new WritePlan(planned.get()));
      return new AgentDecision(plan, actions);
    }
    GitFetch.awaitedPlan(observed, now).map(LoadPlan::new).ifPresent(actions::add);
    GitChange.ofChildren(observed).stream().map(ChangeAgents::new).forEach(actions::add);
    FetchHold.leftovers(observed, now).stream().map(DeleteLeftover::new).forEach(actions::add);
    EgressPlan.leftover(observed, plan).map(DeleteLeftover::new).ifPresent(actions::add);
    buildWithoutPod(observed, plan).ifPresent(actions::add);
    actions.add(new ApplyPlan());
    if (!(plan instanceof AgentPlan.Leave)) {
      actions.addAll(ofJobs(observed, plan, now));
    }
    actions.add(
        plan.unresolvedImage(observed).<Action>map(ResolveTag::new).orElseGet(ForgetTags::new));
    if (plan instanceof AgentPlan.Run run) {
      AgentCertificates.due(observed.traffic(), now).stream()
          .map(OrderCertificate::new)
          .forEach(actions::add);
      StartingPods.needingForwarder(observed, run, now)
          .forEach(
              pod ->
                  actions.add(new AttachForwarder(pod, run.target().content().ports().getFirst())));
    }
    if (observed.settings().acme()) {
      actions.add(new CleanUpChallenges());
    }
    observed.traffic().changedDomains().stream().map(WakeClaimants::new).forEach(actions::add);
    if (observed.specChanged()) {
      actions.add(new WakeFrontends());
    }
    formerOwner.ifPresent(actions::add);
    pin.ifPresent(actions::add);
    // A service follows a rollback once its status says which release has served in that version.
    if (main.filter(found -> found.getSpec().release() != null).isPresent()
        && !AgentStatuses.of(observed, plan, null, now)
            .versions()
            .equals(observed.status().versions())) {
      actions.add(new WakeSelf());
    }
    main.filter(found -> !observed.agent().hasOwnerReferenceFor(found))
        .map(Adopt::new)
        .ifPresent(actions::add);
    return new AgentDecision(plan, actions);
  }

  private static Optional<CloseRoutes> closing(Observed observed) {
    var routes = AgentAccess.liveRoutes(observed.traffic());
    return (observed.isPublic() && !AgentAccess.isProtected(observed.spec()))
            || routes.isEmpty()
            || AgentAccess.isApplied(observed.traffic())
        ? Optional.empty()
        : Optional.of(
            new CloseRoutes(
                observed.misread() == null ? AgentTraffic.closing(observed.traffic()) : List.of(),
                AgentAccess.isExposed(observed.traffic()) ? routes : List.of()));
  }

  /** Only as the first attempt. A template exists only after an earlier build of the agent. */
  private static Optional<BuildWithoutPod> buildWithoutPod(Observed observed, AgentPlan plan) {
    if (!(plan.build() instanceof BuildStep.Underway(var input, _))
        || observed.status().build() == null
        || observed.isFork()
        || Builds.recorded(observed.builds(), input) != null
        || Builds.job(observed.builds(), input).isPresent()) {
      return Optional.empty();
    }
    var planned = Labels.annotation(observed.agent(), ResourceAnnotations.PLAN);
    return PodlessBuild.of(
            input, observed.settings().build(), planned, observed.spec().source().artifact())
        .map(request -> new BuildWithoutPod(input, request));
  }

  private static List<Action> ofJobs(Observed observed, AgentPlan plan, Instant now) {
    var databases = plan.databases(observed);
    var stopped =
        new ArrayList<Job>(plan.runsNoPods() ? ScheduledRuns.active(observed) : List.of());
    stopped.addAll(EgressPlan.jobsToStop(observed, now));
    var resumed = new ArrayList<>(PlannedCommands.jobsToResume(observed, plan));
    for (var database : databases) {
      var turn =
          new DatabaseTurn(observed.databases(), database, plan instanceof AgentPlan.Suspend);
      stopped.addAll(turn.jobsToStop(now));
      turn.jobToResume().ifPresent(resumed::add);
    }
    if (plan.build() instanceof BuildStep.Underway(var input, _)) {
      Builds.job(observed.builds(), input)
          .filter(BuildQueue::isWaiting)
          .filter(
              job ->
                  BuildQueue.mayStart(
                      job,
                      observed.siblings().buildQueue(),
                      observed.settings().build().dockerfiles()))
          .ifPresent(resumed::add);
    }
    var marks = DatabaseWork.newMarks(observed.databases(), databases);
    return Stream.<Stream<? extends Action>>of(
            stopped.stream().map(StopJob::new),
            resumed.stream().map(ResumeJob::new),
            marks.isEmpty() ? Stream.empty() : Stream.of(new MarkRequests(marks)))
        .<Action>flatMap(Function.identity())
        .toList();
  }
}
