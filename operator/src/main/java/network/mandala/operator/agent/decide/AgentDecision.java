package network.mandala.operator.agent.decide;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import network.mandala.agent.application.Applications;
import network.mandala.agent.application.ServicePin;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import network.mandala.operator.agent.decide.plan.EgressPlan;
import network.mandala.operator.agent.decide.plan.PlannedCommands;
import network.mandala.operator.agent.decide.plan.StartingPods;
import network.mandala.operator.agent.decide.status.AgentStatuses;
import network.mandala.operator.agent.decide.status.ScheduledRuns;

/**
 * Everything that one reconcile of an agent does, in its order. It is a pure function of what is
 * observed, and nothing acts beside it.
 */
public record AgentDecision(AgentPlan plan, List<AgentAction> actions) {

  /**
   * @param random makes the passwords of new Secrets, so it must be cryptographically secure
   */
  public static AgentDecision of(Observed observed, Instant now, RandomGenerator random) {
    var plan = AgentPlan.decide(observed, now);
    var actions = new ArrayList<AgentAction>();
    // First, since a plan may leave the children alone, and any other write may fail.
    TrafficActions.close(observed.traffic(), observed.misread()).ifPresent(actions::add);
    GitActions.restoreLastingFields(observed.git()).ifPresent(actions::add);
    var children = new ChildActions(observed, plan, now, random);
    // It may only be stopped, because a field that is unknown here may close it or keep its data.
    actions.addAll(
        observed.misread() != null ? children.all() : ofKnownSpec(observed, plan, children, now));
    actions.add(
        new AgentAction.Requeue(rejection -> RequeueDelay.after(observed, plan, rejection, now)));
    return new AgentDecision(plan, actions);
  }

  private static List<AgentAction> ofKnownSpec(
      Observed observed, AgentPlan plan, ChildActions children, Instant now) {
    var main = observed.main().filter(found -> !found.isMarkedForDeletion());
    var disown =
        Applications.formerOwner(observed.agent()).<AgentAction>map(AgentAction.Disown::new);
    var pin =
        main.flatMap(found -> ServicePin.due(observed.agent(), found)).map(AgentAction.Pin::new);
    // Disowning comes before any step that may fail or end the list, because its data depends on
    // it. Only a stop comes earlier, so that it depends on neither write.
    var only =
        disown
            .or(() -> pin)
            .filter(_ -> !(plan instanceof AgentPlan.Suspend))
            .or(() -> GitActions.writePlan(observed.git(), now));
    if (only.isPresent()) {
      return List.of(only.get());
    }
    var build = new BuildActions(observed.builds(), plan.build());
    var actions = new ArrayList<>(GitActions.betweenPlans(observed.git(), now));
    EgressPlan.leftover(observed, plan)
        .map(AgentAction.DeleteLeftover::new)
        .ifPresent(actions::add);
    build.buildWithoutPod().ifPresent(actions::add);
    // Before the status records the end of the build, so that a crash in between loses no log.
    build.archiveLog().ifPresent(actions::add);
    actions.addAll(children.all());
    if (!(plan instanceof AgentPlan.Leave)) {
      actions.addAll(ofJobs(observed, plan, build, now));
    }
    var image = plan.unresolvedImage(observed);
    actions.add(
        image.isPresent() ? new AgentAction.ResolveTag(image.get()) : new AgentAction.ForgetTags());
    if (plan instanceof AgentPlan.Run run) {
      actions.addAll(TrafficActions.orders(observed.traffic(), now));
      for (var pod : StartingPods.needingForwarder(observed, run, now)) {
        int port = run.target().content().ports().getFirst();
        actions.add(
            new AgentAction.AttachForwarder(pod, port, observed.settings().images().builder()));
      }
    }
    actions.addAll(TrafficActions.followUps(observed.traffic()));
    disown.ifPresent(actions::add);
    pin.ifPresent(actions::add);
    // A service follows a rollback once its status says which release has served in that version,
    // and its own write of that status causes no event.
    if (main.filter(found -> found.getSpec().release() != null).isPresent()
        && !AgentStatuses.of(observed, plan, null, now)
            .versions()
            .equals(observed.status().versions())) {
      actions.add(new AgentAction.WakeSelf());
    }
    main.filter(found -> !observed.agent().hasOwnerReferenceFor(found))
        .map(AgentAction.Adopt::new)
        .ifPresent(actions::add);
    return actions;
  }

  private static List<AgentAction> ofJobs(
      Observed observed, AgentPlan plan, BuildActions build, Instant now) {
    var databases =
        new DatabaseActions(
            observed.databases(), plan.databases(observed), plan instanceof AgentPlan.Suspend);
    var actions = new ArrayList<AgentAction>();
    if (plan.runsNoPods()) {
      ScheduledRuns.active(observed).forEach(job -> actions.add(new AgentAction.StopJob(job)));
    }
    EgressPlan.jobsToStop(observed, now).forEach(job -> actions.add(new AgentAction.StopJob(job)));
    databases.stops(now).forEach(actions::add);
    PlannedCommands.jobsToResume(observed, plan)
        .forEach(job -> actions.add(new AgentAction.ResumeJob(job)));
    databases.resumes().forEach(actions::add);
    build.resume().ifPresent(actions::add);
    databases.markRequests().ifPresent(actions::add);
    return actions;
  }
}
