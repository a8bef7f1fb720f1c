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
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.kubernetes.tenant.OneOff;
import network.mandala.operator.agent.domain.AgentCertificates;
import network.mandala.operator.agent.git.GitFetch;
import network.mandala.operator.agent.git.GitWriter;
import network.mandala.operator.agent.plan.AgentPlan;
import network.mandala.operator.agent.plan.RequeueDelay;
import network.mandala.operator.certificate.Certificates;
import network.mandala.operator.reconcile.Fault;
import network.mandala.operator.reconcile.Platform;
import network.mandala.operator.registry.TagDigests;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reconciles an Agent: observes, decides, applies and reports. */
@ControllerConfiguration(name = "agent")
final class AgentReconciler implements Reconciler<Agent>, Cleaner<Agent> {

  private static final Logger log = LoggerFactory.getLogger(AgentReconciler.class);
  private static final Duration SOON = Duration.ofSeconds(5);
  private static final Duration WHILE_STOPPING = Duration.ofSeconds(1);

  private static final Duration FOR_THE_CACHE = Duration.ofMillis(500);

  private final Platform platform;
  private final AgentEventSources eventSources;
  private final AgentObserver observer;
  private final Certificates certificates;
  private final TagWaiters tags;
  private final AgentActions actions;
  private final DockerfileBuildQueue buildQueue;
  private final AgentRemoval removal;
  private final PodlessBuilds podlessBuilds;

  AgentReconciler(
      Platform platform,
      AgentEventSources eventSources,
      AgentObserver observer,
      AgentActions actions,
      AgentRemoval removal,
      Certificates certificates,
      TagDigests tags,
      PodlessBuilds podlessBuilds) {
    this.podlessBuilds = podlessBuilds;
    this.platform = platform;
    this.eventSources = eventSources;
    this.observer = observer;
    this.actions = actions;
    this.removal = removal;
    this.certificates = certificates;
    this.tags = new TagWaiters(tags);
    this.buildQueue = new DockerfileBuildQueue(platform.client(), eventSources::dockerfileBuilds);
  }

  @Override
  public List<EventSource<?, Agent>> prepareEventSources(EventSourceContext<Agent> context) {
    return eventSources.of(context);
  }

  @Override
  public UpdateControl<Agent> reconcile(Agent agent, Context<Agent> context) {
    eventSources.childEvents().began(ResourceID.fromResource(agent));
    var now = platform.clock().instant();
    var observed = observer.observe(agent, context, now);
    new AccessGuard(platform).close(observed, context);
    var git = new GitWriter(platform.client());
    var children = eventSources.childrenOf(agent);
    if (git.finishFetch(observed, children, context, now)) {
      return UpdateControl.<Agent>noUpdate().rescheduleAfter(FOR_THE_CACHE);
    }
    git.closeServices(agent, children);
    git.syncPreviews(agent, children);
    var plan = AgentPlan.decide(observed, now);
    if (podlessBuilds.build(plan, observed, context)) {
      return UpdateControl.<Agent>noUpdate().rescheduleAfter(Duration.ZERO);
    }
    var fault = actions.apply(plan, observed, context, now);
    buildQueue.admit(plan, observed);
    plan.unresolvedImage(observed)
        .ifPresentOrElse(image -> tags.ask(agent, image), () -> tags.forget(agent));
    if (plan instanceof AgentPlan.Run) {
      AgentCertificates.due(observed, now).forEach(certificates::order);
    }
    if (observed.settings().acme()) {
      certificates.cleanUp();
    }
    // Other agents that claim these domains may gain or lose them.
    observed.changedDomains().forEach(domain -> eventSources.wake(domain, agent));
    if (observed.specChanged()) {
      eventSources.wakeFrontendsBeside(agent);
    }
    var forwarders = new LocalhostForwarder(platform.client()).attach(observed, plan, now);
    var expiries =
        OneOff.active(agent, now).stream().map(request -> Duration.between(now, request.until()));
    return UpdateControl.<Agent>noUpdate()
        .rescheduleAfter(
            Stream.of(
                    expiries,
                    forwarders.stream(),
                    GitFetch.untilPoll(observed, now).stream(),
                    Stream.of(RequeueDelay.after(observed, plan, fault, now)))
                .flatMap(Function.identity())
                .min(Comparator.naturalOrder())
                .orElseThrow());
  }

  @Override
  public DeleteControl cleanup(Agent agent, Context<Agent> context) {
    eventSources.childEvents().began(ResourceID.fromResource(agent));
    tags.forget(agent);
    boolean stopped = new QuickStop(platform.client()).advance(agent, context);
    actions.stop(agent, context);
    eventSources.wakeFrontendsBeside(agent);
    if (!stopped) {
      return DeleteControl.noFinalizerRemoval().rescheduleAfter(WHILE_STOPPING);
    }
    if (!removal.isDone(agent, platform.clock().instant())) {
      return DeleteControl.noFinalizerRemoval().rescheduleAfter(SOON);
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
