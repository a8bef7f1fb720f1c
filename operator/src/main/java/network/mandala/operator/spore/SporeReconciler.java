package network.mandala.operator.spore;

import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mandala.crds.spore.Spore;
import network.mandala.crds.spore.SporeReason;
import network.mandala.operator.bundle.Bundles;
import network.mandala.operator.bundle.Identities;
import network.mandala.operator.bundle.Sboms;
import network.mandala.operator.funding.LedgerClient;
import network.mandala.operator.reconcile.Fault;
import network.mandala.operator.reconcile.Platform;
import network.mandala.operator.reconcile.Problem;
import network.mandala.operator.reconcile.Stall;
import network.mandala.operator.usage.Measurements;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a signed bundle according to its spec, and reports its status. */
@ControllerConfiguration(name = "spore")
final class SporeReconciler implements Reconciler<Spore>, Cleaner<Spore> {

  private static final Logger log = LoggerFactory.getLogger(SporeReconciler.class);

  private final Platform platform;
  private final Bundles bundles;
  private final Sboms sboms;
  private final Identities identities;
  private final SporeEventSources eventSources;
  private final SporeObserver observer;
  private final SporeActions actions;

  SporeReconciler(
      Platform platform,
      SporeSettings settings,
      Bundles bundles,
      Sboms sboms,
      Identities identities,
      LedgerClient ledgerClient,
      Measurements measurements,
      SporeEventSources eventSources) {
    this.platform = platform;
    this.bundles = bundles;
    this.sboms = sboms;
    this.identities = identities;
    this.eventSources = eventSources;
    this.observer =
        new SporeObserver(
            settings, bundles, sboms, identities, ledgerClient, measurements, eventSources);
    this.actions = new SporeActions(platform);
  }

  @Override
  public List<EventSource<?, Spore>> prepareEventSources(EventSourceContext<Spore> context) {
    return eventSources.of(context);
  }

  @Override
  public UpdateControl<Spore> reconcile(Spore spore, Context<Spore> context) {
    var now = platform.clock().instant();
    var observed = observer.observe(spore, context);
    var plan = unlessMisread(Plan.decide(observed, now), spore);
    var fault = actions.apply(plan, observed, context, now);
    read(observed, plan, now);
    if (observed.status().conditions().isEmpty()) {
      eventSources.wakeSameName(spore);
    }
    var conditions = SporeStatuses.of(observed, plan, fault, now).conditions();
    return UpdateControl.<Spore>noUpdate()
        .rescheduleAfter(
            Stall.of(SporeReason.class)
                .limit(RequeueDelay.after(observed, plan, fault, now), conditions, now));
  }

  /** Reads the bundle only if no revision records it and the spore should run. */
  private void read(Observed observed, Plan plan, Instant now) {
    boolean shouldRun = !(plan instanceof Plan.Stop stop && stop.check() == null);
    if (shouldRun && observed.needsSbom()) {
      sboms.ask(observed.key().orElseThrow(), observed.bundle().orElseThrow());
    }
    if (shouldRun && observed.needsIdentity(now)) {
      identities.ask(observed.key().orElseThrow(), observed.bundle().orElseThrow());
    }
    if (observed.recorded().isPresent()) {
      observed.key().ifPresent(bundles::forget);
    } else if (shouldRun) {
      observed.key().ifPresent(bundles::ask);
    }
  }

  /** A stop still happens, or an unknown field would be a way around a block. */
  private Plan unlessMisread(Plan plan, Spore spore) {
    boolean mustStop = plan instanceof Plan.Stop stop && stop.check() == null;
    var problem = mustStop ? Optional.<String>empty() : platform.crds().findProblem(spore);
    return problem
        .<Plan>map(why -> new Plan.Leave(new Problem(SporeReason.INVALID_SPEC, why)))
        .orElse(plan);
  }

  @Override
  public DeleteControl cleanup(Spore spore, Context<Spore> context) {
    actions.stop(spore, context);
    eventSources.wakeSameName(spore);
    return DeleteControl.defaultDelete();
  }

  @Override
  public ErrorStatusUpdateControl<Spore> updateErrorStatus(
      Spore spore, Context<Spore> context, Exception e) {
    Fault.classify(e).logTo(log);
    return ErrorStatusUpdateControl.defaultErrorProcessing();
  }
}
