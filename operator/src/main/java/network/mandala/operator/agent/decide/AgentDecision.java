package network.mandala.operator.agent.decide;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import network.mandala.agent.application.Applications;
import network.mandala.agent.application.ServicePin;
import network.mandala.operator.agent.decide.database.DatabaseTurn;
import network.mandala.operator.agent.decide.database.DatabaseWork;
import network.mandala.operator.agent.decide.git.FetchHold;
import network.mandala.operator.agent.decide.git.GitChange;
import network.mandala.operator.agent.decide.git.GitFetch;
import network.mandala.operator.agent.decide.git.PlanChange;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import network.mandala.operator.agent.decide.plan.EgressPlan;
import network.mandala.operator.agent.decide.plan.PlannedCommands;
import network.mandala.operator.agent.decide.plan.StartingPods;
import network.mandala.operator.agent.decide.status.AgentStatuses;
import network.mandala.operator.agent.decide.status.Runs;

/**
 * Everything that one reconcile of an agent does, in its order. It is a pure function of what is
 * observed, and nothing acts beside it.
 */
public final class AgentDecision {
  private AgentDecision() {}

  /**
   * @param random makes the passwords of new Secrets, so it must be cryptographically secure
   */
  public static List<AgentAction> of(Observed observed, Instant now, RandomGenerator random) {
    var plan = AgentPlan.decide(observed, now);
    var children = new ChildActions(observed, plan, now, random);
    var actions = new ArrayList<AgentAction>();
    try {
      // First, since a plan may leave the children alone, and any other write may fail.
      TrafficActions.close(observed.traffic(), observed.misread()).ifPresent(actions::add);
      PlanChange.ofLastingFields(observed.git())
          .ifPresent(change -> actions.add(new AgentAction.WritePlan(change, observed.git())));
      if (observed.misread() == null) {
        addForKnownSpec(actions, observed, plan, children, now);
      } else {
        // The agent may only be stopped, because an unknown field may close it or keep its data.
        children.addTo(actions);
      }
      actions.add(
          new AgentAction.Requeue(
              (rejection, status) -> RequeueDelay.after(observed, plan, rejection, status, now)));
    } catch (RuntimeException e) {
      // A rule that fails must not block the writes that come before its own.
      actions.add(new AgentAction.Fail(e));
    }
    return actions;
  }

  private static void addForKnownSpec(
      List<AgentAction> actions,
      Observed observed,
      AgentPlan plan,
      ChildActions children,
      Instant now) {
    var git = observed.git();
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
            .or(
                () ->
                    PlanChange.of(git, now).map(change -> new AgentAction.WritePlan(change, git)));
    if (only.isPresent()) {
      actions.add(only.get());
      return;
    }
    var build = new BuildActions(observed.builds(), plan.build());
    GitFetch.awaitedPlan(git, now).ifPresent(it -> actions.add(new AgentAction.LoadPlan(it, git)));
    GitChange.ofChildren(git).forEach(it -> actions.add(new AgentAction.ChangeAgents(it, git)));
    FetchHold.leftovers(git, now).forEach(it -> actions.add(new AgentAction.DeleteLeftover(it)));
    EgressPlan.leftover(observed, plan)
        .map(AgentAction.DeleteLeftover::new)
        .ifPresent(actions::add);
    build.buildWithoutPod().ifPresent(actions::add);
    // Before the status records the end of the build, so that a crash in between loses no log.
    build.archiveLog().ifPresent(actions::add);
    children.addTo(actions);
    if (!(plan instanceof AgentPlan.Leave)) {
      actions.addAll(ofJobs(observed, plan, build, now));
    }
    var image = plan.unresolvedImage(observed);
    actions.add(
        image.isPresent() ? new AgentAction.ResolveTag(image.get()) : new AgentAction.ForgetTags());
    if (plan.ordersCertificates(observed)) {
      actions.addAll(TrafficActions.orders(observed.traffic(), now));
    }
    if (plan instanceof AgentPlan.Run run) {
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
  }

  private static List<AgentAction> ofJobs(
      Observed observed, AgentPlan plan, BuildActions build, Instant now) {
    var databases = plan.databases(observed);
    boolean isStopping = plan instanceof AgentPlan.Suspend;
    var turns =
        databases.stream()
            .map(it -> new DatabaseTurn(observed.databases(), it, isStopping))
            .toList();
    var actions = new ArrayList<AgentAction>();
    if (plan.runsNoPods()) {
      Runs.active(observed).forEach(job -> actions.add(new AgentAction.StopJob(job)));
    }
    Runs.toEnd(observed).forEach(job -> actions.add(new AgentAction.EndRun(job)));
    EgressPlan.jobsToStop(observed, now).forEach(job -> actions.add(new AgentAction.StopJob(job)));
    turns.stream()
        .flatMap(turn -> turn.jobsToStop(now).stream())
        .forEach(job -> actions.add(new AgentAction.StopJob(job)));
    PlannedCommands.jobsToResume(observed, plan)
        .forEach(job -> actions.add(new AgentAction.ResumeJob(job)));
    turns.forEach(
        turn -> turn.jobToResume().map(AgentAction.ResumeJob::new).ifPresent(actions::add));
    build.resume().ifPresent(actions::add);
    var marks = DatabaseWork.newMarks(observed.databases(), databases);
    if (!marks.isEmpty()) {
      actions.add(new AgentAction.MarkRequests(marks));
    }
    return actions;
  }
}
