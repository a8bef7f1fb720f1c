package network.mandala.operator.agent.observe;

import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointConditions;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentActivity;
import network.mandala.operator.agent.decide.workload.ActivatorObjects;

/**
 * The addresses of the activator's pods, watched from the first question on. A change wakes the
 * agents that have asked, and no others. Thread-safe.
 */
public final class ActivatorPods implements AutoCloseable {

  private final KubernetesClient client;
  private final String namespace;
  private final Consumer<ResourceID> wake;
  private final Set<ResourceID> users = ConcurrentHashMap.newKeySet();
  private volatile SharedIndexInformer<EndpointSlice> slices;

  public ActivatorPods(KubernetesClient client, String namespace, Consumer<ResourceID> wake) {
    this.client = client;
    this.namespace = namespace;
    this.wake = wake;
  }

  List<String> addressesFor(ResourceID agent) {
    users.add(agent);
    return addresses(watch().getStore().list());
  }

  private synchronized SharedIndexInformer<EndpointSlice> watch() {
    if (slices == null || slices.stopped().toCompletableFuture().isDone()) {
      slices =
          client
              .discovery()
              .v1()
              .endpointSlices()
              .inNamespace(namespace)
              .withLabel(ActivatorObjects.SLICE_OF, ActivatorAddress.SERVICE)
              .inform(new Changes());
    }
    return slices;
  }

  /**
   * The ready pods, or else those that still serve while they end. The pods of an older release
   * lack the port, and are in slices of their own.
   */
  static List<String> addresses(List<EndpointSlice> slices) {
    var ready = addresses(slices, EndpointConditions::getReady);
    return ready.isEmpty() ? addresses(slices, EndpointConditions::getServing) : ready;
  }

  private static List<String> addresses(
      List<EndpointSlice> slices, Function<EndpointConditions, Boolean> wanted) {
    return slices.stream()
        .filter(
            slice ->
                all(slice.getPorts())
                    .anyMatch(port -> Objects.equals(port.getPort(), AgentActivity.INTERNAL_PORT)))
        .flatMap(slice -> all(slice.getEndpoints()))
        .filter(
            it ->
                it.getConditions() != null && Boolean.TRUE.equals(wanted.apply(it.getConditions())))
        .map(Endpoint::getAddresses)
        .map(List::getFirst)
        .distinct()
        .sorted()
        .toList();
  }

  /** Kubernetes writes null for the lists of a Service without pods. */
  private static <T> Stream<T> all(List<T> list) {
    return list == null ? Stream.empty() : list.stream();
  }

  private final class Changes implements ResourceEventHandler<EndpointSlice> {
    @Override
    public void onAdd(EndpointSlice added) {
      wakeUsers();
    }

    @Override
    public void onUpdate(EndpointSlice before, EndpointSlice now) {
      if (!addresses(List.of(before), EndpointConditions::getReady)
              .equals(addresses(List.of(now), EndpointConditions::getReady))
          || !addresses(List.of(before)).equals(addresses(List.of(now)))) {
        wakeUsers();
      }
    }

    @Override
    public void onDelete(EndpointSlice deleted, boolean stateUnknown) {
      wakeUsers();
    }

    private void wakeUsers() {
      for (var agent : List.copyOf(users)) {
        users.remove(agent);
        wake.accept(agent);
      }
    }
  }

  @Override
  public void close() {
    var running = slices;
    if (running != null) {
      running.close();
    }
  }
}
