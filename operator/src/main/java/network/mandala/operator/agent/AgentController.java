package network.mandala.operator.agent;

import io.fabric8.kubernetes.api.model.Pod;
import io.micrometer.core.instrument.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.domain.NameServers;
import network.mandala.operator.agent.act.AgentEffects;
import network.mandala.operator.agent.act.AgentEvents;
import network.mandala.operator.agent.act.AgentRemoval;
import network.mandala.operator.agent.act.BuildLogArchiver;
import network.mandala.operator.agent.act.ClaimSweep;
import network.mandala.operator.agent.act.ClaimWriter;
import network.mandala.operator.agent.act.GrantIssuer;
import network.mandala.operator.agent.act.ModelKeys;
import network.mandala.operator.agent.act.PodlessBuilds;
import network.mandala.operator.agent.act.TagWaiters;
import network.mandala.operator.agent.decide.data.OverfullVolumes;
import network.mandala.operator.agent.decide.domain.SharingRules;
import network.mandala.operator.agent.decide.observed.AgentSettings;
import network.mandala.operator.agent.observe.AccessReader;
import network.mandala.operator.agent.observe.ActivatorAddress;
import network.mandala.operator.agent.observe.ActivatorPods;
import network.mandala.operator.agent.observe.AgentEventSources;
import network.mandala.operator.agent.observe.AgentObserver;
import network.mandala.operator.agent.observe.GatewayReader;
import network.mandala.operator.agent.observe.ImagesInUse;
import network.mandala.operator.agent.observe.RouteObjects;
import network.mandala.operator.agent.observe.StoredPlans;
import network.mandala.operator.agent.observe.SymptomReader;
import network.mandala.operator.agent.observe.WildcardCertificate;
import network.mandala.operator.build.BuildGrants;
import network.mandala.operator.capacity.DiskRoom;
import network.mandala.operator.certificate.Certificates;
import network.mandala.operator.controller.ControllerContext;
import network.mandala.operator.domain.DomainProofs;
import network.mandala.operator.funding.ReservationMetrics;
import network.mandala.operator.image.PlanReader;
import network.mandala.operator.quota.QuotaWatch;
import network.mandala.operator.reconcile.Controllers;
import network.mandala.operator.registry.TagDigests;
import network.mandala.operator.registry.Usage;
import network.mandala.operator.usage.AgentMeter;

/** Wires the Agent controller. The only class that other packages may use. */
public final class AgentController {

  private AgentController() {}

  /**
   * Registers the controller; it starts with the operator.
   *
   * @param series receives the metrics that billing needs
   * @param otherPods tenants' pods of other kinds, which may also have devices
   * @return the images that agents use
   */
  public static Usage register(
      ControllerContext context,
      Certificates certificates,
      PrometheusRegistry series,
      Supplier<Stream<Pod>> otherPods,
      Supplier<DiskRoom> disk) {
    var config = context.config();
    var platform = context.platform();
    var ledgerClient = context.ledger();
    var cleaner = context.cleaner();
    var dns = NameServers.of(config.domains().nameServers(), config.domains().nameServerTimeout());
    var proofs = context.lifecycle().closeOnShutdown(new DomainProofs(dns, platform.clock()));
    var tags =
        context
            .lifecycle()
            .closeOnShutdown(new TagDigests(cleaner::pin, platform.clock(), context.background()));
    var plans =
        context
            .lifecycle()
            .closeOnShutdown(
                new StoredPlans(
                    new PlanReader(context.registry()), platform.clock(), context.background()));
    var settings = AgentSettings.of(config);
    var gateway = config.ingress().gateway();
    var routes = new RouteObjects(platform.client(), gateway);
    var logs = context.lifecycle().closeOnShutdown(new LogArchiver(platform, config.logs()));
    var meter =
        context
            .lifecycle()
            .closeOnShutdown(
                new AgentMeter(platform.client(), config.prometheus(), platform.clock()));
    var freeBuilds = new FreeBuildMetrics(platform.clock());
    var eventSources =
        new AgentEventSources(
            context.stale(),
            new QuotaWatch(context.operator(), context.platform().client()),
            routes,
            pod -> {
              logs.observe(pod);
              freeBuilds.observe(pod);
            },
            context.background());
    if (ledgerClient.isConnected()) {
      series.register(
          new AllocationMetrics(
              eventSources::claims,
              () -> Stream.concat(eventSources.pods(), otherPods.get()),
              config.tee().runtimeClassName()));
      series.register(
          new CostOwnerMetrics(
              eventSources::claims, () -> Stream.concat(eventSources.pods(), otherPods.get())));
      series.register(freeBuilds.collector(eventSources::pods));
      series.register(
          new ReservationMetrics(() -> Stream.concat(eventSources.pods(), otherPods.get())));
    }
    series.register(
        new NoticeMetrics(eventSources::isWatching, eventSources::agents, platform.clock()));
    Gauge.builder(
            "mandala.volumes.overfull",
            () ->
                eventSources
                    .claims()
                    .map(AgentClaim::new)
                    .filter(OverfullVolumes::isOverfull)
                    .count())
        .description("Volumes that hold more than their size")
        .register(platform.metrics());
    Gauge.builder(
            "mandala.volumes.partly.measured",
            () ->
                eventSources
                    .claims()
                    .map(AgentClaim::new)
                    .filter(
                        claim -> claim.annotation(ObjectAnnotations.PARTLY_MEASURED).isPresent())
                    .count())
        .description("Volumes that could not be read in time")
        .register(platform.metrics());
    proofs.onAnswer(eventSources::wake);
    plans.onAnswer(eventSources::wakeAgent);
    tags.onAnswer(eventSources::wakeUsersOf);
    certificates.onChange(eventSources::wake, host -> !eventSources.agentsWith(host).isEmpty());
    var client = platform.client();
    var activatorPods =
        new ActivatorPods(client, config.activator().namespace(), eventSources::wakeAgent);
    context.lifecycle().onShutdown(activatorPods::close);
    var observer =
        new AgentObserver(
            settings,
            proofs,
            certificates,
            tags,
            plans,
            new ActivatorAddress(client, config.activator(), platform.clock()),
            new WildcardCertificate(client, config.wildcard(), platform.clock()),
            new GatewayReader(client, gateway, platform.clock()),
            ledgerClient,
            eventSources,
            new SymptomReader(client),
            new AccessReader(activatorPods, ledgerClient),
            disk,
            platform.crds());

    var modelKeys = new ModelKeys(client, ledgerClient, eventSources);
    repeat(
        context,
        ClaimSweep.INTERVAL,
        "claim-sweep",
        new ClaimSweep(platform, eventSources, new ClaimWriter(client), config.keepRemovedData()));
    repeat(
        context,
        Duration.ofMinutes(1),
        "log-archive",
        () -> logs.catchUp(eventSources.pods().toList()));
    repeat(context, ModelKeys.CHECK_INTERVAL, "model-keys", modelKeys::followLedger);
    repeat(context, Duration.ofHours(1), "log-expiry", logs::expire);
    if (config.acme().enabled()) {
      repeat(
          context,
          Duration.ofSeconds(5),
          "shared-domains",
          () -> share(certificates, eventSources, settings));
    }
    var grants =
        new BuildGrants(context.registry().grants(), settings.registryHost(), settings.build());
    var usage = new ImagesInUse(eventSources, client, config.inference().sharedProjects());

    var effects =
        new AgentEffects(
            platform,
            eventSources,
            certificates,
            new TagWaiters(tags),
            plans,
            new PodlessBuilds(context.registry(), platform.clock()),
            new BuildLogArchiver(client),
            new GrantIssuer(client, grants),
            modelKeys,
            new AgentEvents(platform.events(), platform.metrics()),
            new AgentRemoval(cleaner, eventSources, usage));
    var reconciler = new AgentReconciler(platform.clock(), eventSources, observer, effects);
    context
        .operator()
        .register(
            reconciler,
            configuration -> {
              Controllers.standard(configuration, settings.driftCheck());

              configuration
                  .withGenerationAware(false)
                  // The only filter that also sees a deletion.
                  .withGenericFilter(
                      agent -> {
                        eventSources.wakeDependentsOf(agent);
                        return true;
                      })
                  .withOnUpdateFilter(
                      (now, before) -> {
                        meter.observe(now, before);
                        return Controllers.changesMoreThanStatus(now, before);
                      });
            });
    return usage;
  }

  /** From all agents at once, so that a deleted or unreconciled one leaves no route behind. */
  private static void share(
      Certificates certificates, AgentEventSources sources, AgentSettings settings) {
    if (!sources.isWatching()) {
      return;
    }
    if (SharingRules.isOffered(settings)) {
      certificates.share(SharingRules.accounts(sources.agents()));
      certificates.createAccount(SharingRules.awaitingAccount(sources.agents()));
    } else {
      certificates.share(Map.of());
    }
  }

  /** On the leader, until shutdown. */
  private static void repeat(
      ControllerContext context, Duration interval, String name, Runnable task) {
    var lifecycle = context.lifecycle();
    lifecycle.onLeading(
        () -> lifecycle.closeOnShutdown(context.background().every(interval, name, task)));
  }
}
