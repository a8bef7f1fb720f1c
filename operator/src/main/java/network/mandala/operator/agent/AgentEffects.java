package network.mandala.operator.agent;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import network.mandala.agent.application.Applications;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.kubernetes.FieldManager;
import network.mandala.operator.agent.git.GitWriter;
import network.mandala.operator.agent.git.PlanWriter;
import network.mandala.operator.agent.git.StoredPlans;
import network.mandala.operator.agent.observed.Observed;
import network.mandala.operator.agent.plan.RequeueDelay;
import network.mandala.operator.certificate.Certificates;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.Platform;
import network.mandala.operator.reconcile.Problem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out a decision. It decides nothing. */
record AgentEffects(
    Platform platform,
    AgentActions plans,
    AgentEventSources sources,
    Certificates certificates,
    TagWaiters tags,
    StoredPlans storedPlans,
    PodlessBuilds builds) {
  private static final Logger log = LoggerFactory.getLogger(AgentEffects.class);
  private static final FieldManager MANAGER = new FieldManager(Labels.FIELD_MANAGER);
  private static final Duration FOR_THE_CACHE = Duration.ofMillis(500);

  /** Returns when to reconcile again, if no event comes first. */
  Duration apply(AgentDecision decision, Observed observed, Context<Agent> context, Instant now) {
    var agent = observed.agent();
    var client = platform.client();
    Problem fault = null;
    for (var action : decision.actions()) {
      switch (action) {
        case AgentDecision.CloseRoutes closing -> close(closing, agent, context);
        case AgentDecision.WritePlan(var change) -> {
          if (new PlanWriter(client).apply(change, observed, context, now)) {
            storedPlans.forgetFor(agent);
            return FOR_THE_CACHE;
          }
        }
        case AgentDecision.LoadPlan(var digest) -> storedPlans.ask(observed, digest);
        case AgentDecision.ChangeAgents(var change) ->
            new GitWriter(client).apply(change, observed);
        case AgentDecision.Pin(var pin) -> {
          MANAGER.merge(client.resource(agent), pin.patch(agent));
          return FOR_THE_CACHE;
        }
        case AgentDecision.Adopt(var main) -> adopt(agent, main);
        case AgentDecision.Disown(var owner) -> {
          disown(agent, owner);
          return Duration.ZERO;
        }
        case AgentDecision.BuildWithoutPod(var input, var request) -> {
          if (builds.build(input, request, observed, context)) {
            return Duration.ZERO;
          }
        }
        case AgentDecision.ApplyPlan() ->
            fault = plans.apply(decision.plan(), observed, context, now);
        case AgentDecision.StopJob(var job) -> stop(job);
        case AgentDecision.DeleteLeftover(var object) -> client.resource(object).delete();
        case AgentDecision.ResumeJob(var job) -> resume(job);
        case AgentDecision.MarkRequests(var marks) ->
            MANAGER.merge(client.resource(agent), Map.of("metadata", Map.of("annotations", marks)));
        case AgentDecision.ResolveTag(var image) -> tags.ask(agent, image);
        case AgentDecision.ForgetTags() -> tags.forget(agent);
        case AgentDecision.OrderCertificate(var request) -> certificates.order(request);
        case AgentDecision.CleanUpChallenges() -> certificates.cleanUp();
        case AgentDecision.WakeClaimants(var domain) -> sources.wake(domain, agent);
        case AgentDecision.WakeFrontends() -> sources.wakeFrontendsBeside(agent);
        case AgentDecision.WakeSelf() -> sources.wakeAgent(ResourceID.fromResource(agent));
        case AgentDecision.AttachForwarder(var pod, var port) ->
            new LocalhostForwarder(client)
                .attach(pod, port, observed.settings().images().builder());
      }
    }
    return RequeueDelay.after(observed, decision.plan(), fault, now);
  }

  private void close(AgentDecision.CloseRoutes closing, Agent agent, Context<Agent> context) {
    var open = new ArrayList<>(closing.exposed());
    try {
      platform.children().apply(agent, context, closing.behindProxy(), Set.of());
      closing.behindProxy().forEach(written -> open.removeIf(route -> isSame(route, written)));
    } catch (RuntimeException e) {
      // The plan's own writes meet this failure again, and report it.
      log.warn("Cannot put the routes behind the access proxy: {}", e.toString());
    }
    open.forEach(route -> platform.client().resource(route).delete());
  }

  private static boolean isSame(HasMetadata one, HasMetadata other) {
    return one.getClass() == other.getClass()
        && one.getMetadata().getName().equals(other.getMetadata().getName());
  }

  private void adopt(Agent service, Agent main) {
    var owners = new ArrayList<>(service.getMetadata().getOwnerReferences());
    Applications.owner(service).ifPresent(owners::remove);
    owners.add(
        new OwnerReferenceBuilder()
            .withApiVersion(main.getApiVersion())
            .withKind(main.getKind())
            .withName(main.getMetadata().getName())
            .withUid(main.getMetadata().getUid())
            .build());
    MANAGER.merge(
        platform.client().resource(service), Map.of("metadata", Map.of("ownerReferences", owners)));
  }

  /** Without the label, no commit of the former main agent changes or deletes it. */
  private void disown(Agent agent, OwnerReference owner) {
    var owners = new ArrayList<>(agent.getMetadata().getOwnerReferences());
    owners.remove(owner);
    var metadata =
        Map.of(
            "ownerReferences", owners, "labels", Collections.singletonMap(LabelKeys.PARENT, null));
    MANAGER.merge(platform.client().resource(agent), Map.of("metadata", metadata));
  }

  private void stop(Job job) {
    log.info("Stopping Job {}", job.getMetadata().getName());
    platform.client().resource(job).delete();
  }

  private void resume(Job job) {
    log.info(
        "Starting Job {} in namespace {}",
        job.getMetadata().getName(),
        job.getMetadata().getNamespace());
    MANAGER.merge(platform.client().resource(job), Map.of("spec", Map.of("suspend", false)));
  }
}
