package network.mandala.activator.caller;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mandala.crds.agent.AgentActivity;
import network.mandala.crds.metadata.LabelKeys;

/**
 * The pods of tenants and the Services of agents, by address. They are watched only once they are
 * needed, so an installation without protected agents pays nothing. Thread-safe.
 *
 * <p>An address that two running pods list is refused. If an address is reused before either pod's
 * status arrives, it counts as the old pod's.
 */
public final class Callers implements AutoCloseable {
  private static final long PAGE = 200;
  private static final Duration BETWEEN_TRIES = Duration.ofMillis(50);

  private final AddressStore<Pod, Caller> pods =
      new AddressStore<>(Pod::new, Caller::addresses, Caller::of);
  private final AddressStore<Service, String> services =
      new AddressStore<>(Service::new, Callers::addresses, Cache::metaNamespaceKeyFunc);
  private final List<SharedIndexInformer<?>> informers;
  private final AtomicBoolean started = new AtomicBoolean();
  private final CountDownLatch loading;
  private final Clock clock;

  public Callers(KubernetesClient client, Clock clock) {
    this.clock = clock;
    informers =
        List.of(
            client
                .pods()
                .inAnyNamespace()
                .withLabel(LabelKeys.PROJECT)
                .withLabel(LabelKeys.COMPONENT)
                .withLimit(PAGE)
                .runnableInformer(0)
                .itemStore(pods),
            client
                .services()
                .inAnyNamespace()
                .withLabel(LabelKeys.ACTIVITY, AgentActivity.YES)
                .withLimit(PAGE)
                .runnableInformer(0)
                .itemStore(services));
    informers.forEach(it -> it.removeNamespaceIndex().exceptionHandler((_, _) -> true));
    loading = new CountDownLatch(informers.size());
  }

  /** Starts the watches unless they run already, and does not wait for them. */
  public void start() {
    if (started.compareAndSet(false, true)) {
      for (var informer : informers) {
        // An informer logs its failures, and tries again.
        var _ = informer.start().thenRun(loading::countDown);
      }
    }
  }

  /** Starts the watches, and returns after that time even if the caches have not synced. */
  public void awaitSynced(Duration atMost) throws InterruptedException {
    if (!isSynced()) {
      start();
      var _ = loading.await(atMost.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  /**
   * Waits for an unknown address, since a pod can call before its node has reported it. It finds
   * nobody before the caches have synced.
   */
  public Optional<Caller> find(InetAddress address, Duration atMost) throws InterruptedException {
    if (!isSynced()) {
      return Optional.empty();
    }
    long end = System.nanoTime() + atMost.toNanos();
    var known = holder(address);
    while (known.isEmpty() && System.nanoTime() < end) {
      Thread.sleep(BETWEEN_TRIES);
      known = holder(address);
    }
    return known;
  }

  /** The name of the Service of this namespace that has the address; empty for any other text. */
  public Optional<String> findService(String namespace, String address) {
    try {
      return services.at(InetAddress.ofLiteral(address)).stream()
          .filter(key -> key.startsWith(namespace + "/"))
          .map(key -> key.substring(namespace.length() + 1))
          .findFirst();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private Optional<Caller> holder(InetAddress address) {
    return Caller.holder(pods.at(address), clock.instant());
  }

  private boolean isSynced() {
    return informers.getFirst().hasSynced() && informers.getLast().hasSynced();
  }

  private static List<String> addresses(Service service) {
    return service.getSpec().getClusterIPs().stream().filter(it -> !it.equals("None")).toList();
  }

  @Override
  public void close() {
    informers.forEach(SharedIndexInformer::close);
  }
}
