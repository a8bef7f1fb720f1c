package network.mandala.operator.agent;

import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.random.RandomGenerator;
import network.mandala.crds.agent.Agent;
import network.mandala.operator.agent.act.AgentEffects;
import network.mandala.operator.agent.decide.AgentDecision;
import network.mandala.operator.agent.observe.AgentEventSources;
import network.mandala.operator.agent.observe.AgentObserver;
import network.mandala.operator.reconcile.Fault;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reconciles an Agent: observes, decides, applies and reports. */
@ControllerConfiguration(name = "agent")
final class AgentReconciler implements Reconciler<Agent>, Cleaner<Agent> {

  private static final Logger log = LoggerFactory.getLogger(AgentReconciler.class);

  private final RandomGenerator random = new SecureRandom();
  private final Clock clock;
  private final AgentEventSources eventSources;
  private final AgentObserver observer;
  private final AgentEffects effects;

  AgentReconciler(
      Clock clock, AgentEventSources eventSources, AgentObserver observer, AgentEffects effects) {
    this.clock = clock;
    this.eventSources = eventSources;
    this.observer = observer;
    this.effects = effects;
  }

  @Override
  public List<EventSource<?, Agent>> prepareEventSources(EventSourceContext<Agent> context) {
    return eventSources.of(context);
  }

  @Override
  public UpdateControl<Agent> reconcile(Agent agent, Context<Agent> context) {
    eventSources.childEvents().began(ResourceID.fromResource(agent));
    var now = clock.instant();
    var observed = observer.observe(agent, context, now);
    var actions = AgentDecision.of(observed, now, random);
    var requeue = effects.apply(actions, agent, context, now);
    return UpdateControl.<Agent>noUpdate().rescheduleAfter(requeue.orElseThrow());
  }

  @Override
  public DeleteControl cleanup(Agent agent, Context<Agent> context) {
    eventSources.childEvents().began(ResourceID.fromResource(agent));
    var now = clock.instant();
    var actions = observer.observeDeletion(agent, context).actions(now);
    var requeue = effects.apply(actions, agent, context, now);
    if (requeue.isPresent()) {
      return DeleteControl.noFinalizerRemoval().rescheduleAfter(requeue.get());
    }
    eventSources.childEvents().forget(ResourceID.fromResource(agent));
    return DeleteControl.defaultDelete();
  }

  @Override
  public ErrorStatusUpdateControl<Agent> updateErrorStatus(
      Agent agent, Context<Agent> context, Exception e) {
    Fault.classify(e).logTo(log);
    return ErrorStatusUpdateControl.defaultErrorProcessing();
  }
}
