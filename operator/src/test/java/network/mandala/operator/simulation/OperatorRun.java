package network.mandala.operator.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.api.reconciler.DefaultContext;
import io.javaoperatorsdk.operator.processing.Controller;
import io.javaoperatorsdk.operator.processing.event.Event;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.http.Json;
import network.mandala.kubernetes.StoreRecords;
import network.mandala.operator.agent.AgentController;
import network.mandala.operator.canary.Canary;
import network.mandala.operator.capacity.DiskRoom;
import network.mandala.operator.certificate.Certificates;
import network.mandala.operator.config.MoneyConfig;
import network.mandala.operator.controller.ControllerContext;
import network.mandala.operator.controller.Lifecycle;
import network.mandala.operator.funding.LedgerClient;
import network.mandala.operator.image.InstallationRegistry;
import network.mandala.operator.project.ProjectController;
import network.mandala.operator.reconcile.Children;
import network.mandala.operator.reconcile.Controllers;
import network.mandala.operator.reconcile.DeletionPause;
import network.mandala.operator.reconcile.Events;
import network.mandala.operator.reconcile.LeanSerialization;
import network.mandala.operator.reconcile.NetworkWait;
import network.mandala.operator.reconcile.Platform;
import network.mandala.operator.registry.RegistryCleaner;
import network.mandala.operator.registry.RegistryGrants;
import network.mandala.operator.telemetry.StaleResources;

/**
 * One life of the operator, with its real controllers, caches and event sources. Only the SDK's
 * dispatch is replaced: a reconcile runs when the simulation asks for the due ones.
 */
final class OperatorRun implements AutoCloseable {
  private static final LeanSerialization SERIALIZATION = new LeanSerialization();
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final Store store;
  private final Clock clock;
  private final Connection connection;
  private final KubernetesClient client;
  private final Consumer<Exception> threw;
  private final Timers timers;
  private final Lifecycle lifecycle = new Lifecycle();
  private final Operator operator;
  private final LedgerClient ledger;
  private DeletionPause deletionPause;

  /** When each Project or Agent is to be reconciled. Projects come first. */
  private final Map<ResourceID, Instant> due =
      new ConcurrentSkipListMap<>(
          Comparator.comparing((ResourceID id) -> id.getNamespace().isPresent())
              .thenComparing(ResourceID::getName));

  OperatorRun(
      Servers servers,
      MoneyConfig money,
      Store store,
      Clock clock,
      Connection connection,
      Consumer<Exception> threw) {
    this.threw = threw;
    this.store = store;
    this.clock = clock;
    this.connection = connection;
    client = lifecycle.closeOnShutdown(connection.client(servers.url(), SERIALIZATION));
    timers = new Timers(clock, threw);
    operator =
        new Operator(
            sdk ->
                sdk.withKubernetesClient(client)
                    .withResourceCloner(Controllers.cloner(client))
                    .withExecutorService(new Timers(clock, threw).pool("never run", 1))
                    .withMetrics(new Wakes())
                    .withCloseClientOnStop(false));
    try {
      ledger = register(servers, money);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    lifecycle.onShutdown(operator::stop);
    operator.start();
    recordTime();
    lifecycle.startLeading();
    ledger.poll();
    wakeAll(Duration.ZERO);
  }

  private LedgerClient register(Servers servers, MoneyConfig moneyConfig) throws IOException {
    var config = servers.config();
    var metrics = new SimpleMeterRegistry();
    var stale = new StaleResources(metrics, clock);
    var projects = new ProjectController(stale, timers);
    var grants = new RegistryGrants(servers.key(), "test", "test", projects.directory(), clock);
    var events = new Events(client, clock, "test", Runnable::run);
    var platform =
        new Platform(
            client, new Children(client, metrics, NetworkWait.of(config)), events, metrics, clock);
    deletionPause = platform.deletionPause();
    var money =
        lifecycle.closeOnShutdown(new LedgerClient(moneyConfig, "mandala-system", platform));
    var context =
        new ControllerContext(
            operator,
            platform,
            config,
            lifecycle,
            stale,
            money,
            InstallationRegistry.of(config, grants),
            new RegistryCleaner(servers.http(), servers.registry().uri(), grants),
            timers);
    var canary =
        new Canary(client, metrics, clock, config.canary().interval(), config.canary().deadline());
    var certificates = new Certificates(client, config.acme(), "", clock);
    projects.register(context, lifecycle.closeOnShutdown(canary), 8082);
    AgentController.register(
        context,
        lifecycle.closeOnShutdown(certificates),
        new PrometheusRegistry(),
        Stream::empty,
        () -> DiskRoom.UNLIMITED);
    projects.followAgents(operator);
    return money;
  }

  void recordTime() {
    deletionPause.recordTime(StoreRecords.clock(client, "mandala-system"));
  }

  void pollLedger() {
    ledger.poll();
  }

  /** As the periodic check for drift does. It leaves out what has a timer within this time. */
  void wakeAll(Duration soon) {
    Stream.of("projects", "agents")
        .flatMap(kind -> store.list(kind).stream())
        .map(OperatorRun::idOf)
        .filter(id -> due.getOrDefault(id, Instant.MAX).isAfter(clock.instant().plus(soon)))
        .forEach(id -> due.put(id, Instant.MIN));
  }

  /** Delivers events, and runs what is due. {@code reconciled} gets each Agent as it was seen. */
  void work(String staleKind, Consumer<Agent> reconciling, Runnable reconciled) {
    connection.deliverExcept(staleKind);
    timers.runDue();
    for (var id : List.copyOf(due.keySet())) {
      if (!due.get(id).isAfter(clock.instant())) {
        due.remove(id);
        dispatch(controllerOf(id), id, reconciling);
        reconciled.run();
      }
    }
  }

  private <R extends HasMetadata> void dispatch(
      Controller<R> controller, ResourceID id, Consumer<Agent> reconciling) {
    var resource =
        controller.getEventSourceManager().getControllerEventSource().get(id).orElse(null);
    if (resource == null) {
      return;
    }
    var kind = resource.getPlural();
    var finalizer = controller.getConfiguration().getFinalizerName();
    var context = new DefaultContext<>(null, controller, resource, false, false);
    try {
      Optional<Long> delay = Optional.empty();
      if (resource.isMarkedForDeletion()) {
        var control = controller.cleanup(resource, context);
        delay = control.getScheduleDelay();
        if (control.isRemoveFinalizer()) {
          setFinalizers(kind, resource, List.of());
        }
      } else if (resource.hasFinalizer(finalizer)) {
        if (resource instanceof Agent agent) {
          reconciling.accept(agent);
        }
        delay = controller.reconcile(resource, context).getScheduleDelay();
      } else {
        setFinalizers(kind, resource, List.of(finalizer));
        delay = Optional.of(0L);
      }
      delay.ifPresent(millis -> due.putIfAbsent(id, clock.instant().plusMillis(millis)));
    } catch (Exception e) {
      threw.accept(e);
      due.putIfAbsent(id, clock.instant().plus(RETRY));
    }
  }

  private void setFinalizers(String kind, HasMetadata resource, List<String> finalizers) {
    var metadata = resource.getMetadata();
    store
        .find(kind, Objects.requireNonNullElse(metadata.getNamespace(), ""), metadata.getName())
        .filter(live -> Store.uid(live).equals(metadata.getUid()))
        .ifPresent(
            live ->
                store.edit(
                    kind,
                    live,
                    copy ->
                        copy.withObject("/metadata")
                            .set("finalizers", Json.PLAIN.valueToTree(finalizers))));
  }

  private Controller<?> controllerOf(ResourceID id) {
    var name = id.getNamespace().isPresent() ? "agent" : "project";
    return (Controller<?>) operator.getRegisteredController(name).orElseThrow();
  }

  private static ResourceID idOf(JsonNode object) {
    return new ResourceID(Store.name(object), object.at("/metadata/namespace").textValue());
  }

  @Override
  public void close() {
    lifecycle.shutDown();
  }

  /** The SDK tells its metrics of each event that passes the operator's filters. */
  private final class Wakes implements Metrics {
    @Override
    public void receivedEvent(Event event, Map<String, Object> metadata) {
      due.put(event.getRelatedCustomResourceID(), Instant.MIN);
    }
  }
}
