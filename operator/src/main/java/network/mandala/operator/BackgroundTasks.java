package network.mandala.operator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import network.mandala.kubernetes.StoreRecords;
import network.mandala.kubernetes.certificate.InstallationCertificates;
import network.mandala.kubernetes.provider.ConsoleExchange;
import network.mandala.operator.build.BuildLimits;
import network.mandala.operator.canary.Canary;
import network.mandala.operator.capacity.DiskWatch;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.controller.ControllerContext;
import network.mandala.operator.controller.Lifecycle;
import network.mandala.operator.project.ProjectController;
import network.mandala.operator.provider.RequestedBackups;
import network.mandala.operator.reconcile.DeletionPause;
import network.mandala.operator.registry.GarbageCollection;
import network.mandala.operator.registry.ModelPrune;
import network.mandala.operator.registry.RegistryCleaner;
import network.mandala.operator.registry.RegistryEviction;
import network.mandala.operator.registry.RegistryQuota;
import network.mandala.operator.registry.RegistryRecord;
import network.mandala.operator.registry.RegistrySizes;
import network.mandala.operator.registry.RegistrySweep;
import network.mandala.operator.registry.Usage;
import network.mandala.operator.telemetry.BackupMetrics;
import network.mandala.operator.telemetry.CertificateMetrics;
import network.mandala.operator.telemetry.GarbageCollectionMetrics;
import network.mandala.operator.telemetry.VolumeCapacities;
import network.mandala.operator.usage.NodeMeter;
import network.mandala.runtime.PeriodicTasks;

/**
 * Schedules the operator's periodic tasks that belong to no controller.
 *
 * @param ready whether the caches have synced, and the process is not closing
 */
record BackgroundTasks(
    OperatorConfig config,
    KubernetesClient client,
    Clock clock,
    PrometheusMeterRegistry metrics,
    Lifecycle lifecycle,
    LeaseFence fence,
    BooleanSupplier ready) {
  private static final Duration STALE_SAMPLE = Duration.ofSeconds(10);

  RegistryRecord scheduleRegistryRecord(RegistryCleaner cleaner) {
    var leading = new AtomicBoolean();
    lifecycle.onLeading(() -> leading.set(true));
    var records = new StoreRecords(client, config.leaderElection().namespace());
    var record =
        new RegistryRecord(cleaner, records, () -> leading.get() && fence.isOpen(), metrics, clock);
    lifecycle.onShutdown(
        new PeriodicTasks().every(Duration.ZERO, RegistryRecord.INTERVAL, "registry-record", record)
            ::cancel);
    return record;
  }

  void scheduleUpkeep(
      ControllerContext context, Canary canary, Usage usage, RegistryRecord record) {
    var tasks = new PeriodicTasks().every(STALE_SAMPLE, "stale-sampler", context.stale()::sample);
    lifecycle.onShutdown(tasks::cancel);
    var pause = context.platform().deletionPause();
    var times = StoreRecords.clock(client, config.leaderElection().namespace());
    lifecycle.onLeading(
        () -> tasks.every(DeletionPause.INTERVAL, "clock-record", () -> pause.recordTime(times)));
    var registry = config.registry();
    if (!registry.sweepInterval().isZero()) {
      var sweep =
          new RegistrySweep(
              context.cleaner(),
              usage,
              registry.keepUnneeded(),
              sharedCache(),
              () -> ready.getAsBoolean() && !record.isLost() && !pause.isOn(),
              clock);
      lifecycle.onLeading(
          () -> tasks.every(registry.sweepInterval(), "registry-sweep", fenced(sweep)));
    }
    if (config.canary().enabled()) {
      lifecycle.closeOnShutdown(canary);
      lifecycle.onLeading(canary::start);
    }
  }

  /** For a task that deletes from the registry, which the fence cannot intercept. */
  private Runnable fenced(Runnable task) {
    return () -> fence.runWhenOpen(task);
  }

  boolean isSwept(String repository, ProjectController projects) {
    return !config.registry().sweepInterval().isZero()
        && !sharedCache().contains(repository)
        && projects.find(repository.split("/", 2)[0]).isPresent();
  }

  private Set<String> sharedCache() {
    return BuildLimits.of(config).sharedCache().map(Set::of).orElse(Set.of());
  }

  /** On every replica, because each issues tokens. */
  void scheduleRegistryTasks(
      RegistryCleaner cleaner,
      RegistryQuota quota,
      DiskWatch disk,
      Usage usage,
      GarbageCollection collection,
      ProjectController projects,
      RegistryRecord record) {
    var sweeping = new AtomicBoolean();
    lifecycle.onLeading(() -> sweeping.set(!config.registry().sweepInterval().isZero()));
    var eviction =
        new RegistryEviction(
            cleaner,
            quota,
            usage,
            sharedCache(),
            () -> ready.getAsBoolean() && sweeping.get() && fence.isOpen() && !record.isLost(),
            clock);
    var prune =
        new ModelPrune(
            client,
            cleaner,
            quota.sizes(),
            usage,
            () -> ready.getAsBoolean() && !record.isLost() ? projects.all() : Stream.empty(),
            clock);
    var tasks =
        new PeriodicTasks()
            .every(DiskWatch.INTERVAL, "disk-room", disk)
            .every(RegistrySizes.INTERVAL, "registry-sizes", quota.sizes(), eviction)
            .every(
                Duration.ZERO,
                GarbageCollection.INTERVAL,
                "registry-gc",
                () -> collection.run(() -> record.isLost() || cleaner.isEmpty()));
    lifecycle.onLeading(() -> tasks.every(ModelPrune.INTERVAL, "registry-prune", fenced(prune)));
    lifecycle.onShutdown(tasks::cancel);
  }

  void scheduleProviderTasks() throws IOException {
    var namespace = config.leaderElection().namespace();
    var tasks = new PeriodicTasks(KubernetesClientException.class::isInstance);
    var backups = new RequestedBackups(client, namespace, clock);
    lifecycle.onLeading(() -> tasks.every(RequestedBackups.INTERVAL, "requested-backups", backups));
    if (config.prometheus().server().url() != null) {
      var meter = new NodeMeter(new ConsoleExchange(client, namespace), config.prometheus(), clock);
      lifecycle.closeOnShutdown(meter);
      lifecycle.onLeading(
          () -> tasks.every(Duration.ZERO, NodeMeter.INTERVAL, "node-usage", meter));
    }
    lifecycle.onShutdown(tasks::cancel);
  }

  void scheduleBackupMetrics() {
    var backups = new BackupMetrics(client, config.leaderElection().namespace(), metrics);
    var collections = new GarbageCollectionMetrics(client, config.registry().namespace(), metrics);
    var volumes = new VolumeCapacities(client, config.leaderElection().namespace(), metrics);
    var certificates =
        new CertificateMetrics(
            new InstallationCertificates(client, config.leaderElection().namespace()),
            clock,
            metrics);

    lifecycle.onShutdown(
        new PeriodicTasks()
                .every(BackupMetrics.INTERVAL, "backup-metrics", backups, collections, volumes)
                .every(
                    Duration.ZERO, CertificateMetrics.INTERVAL, "certificate-metrics", certificates)
            ::cancel);
  }
}
