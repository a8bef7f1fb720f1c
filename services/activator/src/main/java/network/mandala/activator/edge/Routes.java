package network.mandala.activator.edge;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import network.mandala.activator.endpoint.Endpoints;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.spore.Spore;
import network.mandala.kubernetes.AnyChange;
import network.mandala.proxy.Route;

/** Keeps the routes of all spores current. They survive an API server outage. Thread-safe. */
final class Routes implements AutoCloseable {

  private static final String BY_APP = "app";

  /** Only their metadata is read: a spec or status that this version cannot parse stops nothing. */
  private final SharedIndexInformer<GenericKubernetesResource> spores;

  private final SharedIndexInformer<EndpointSlice> slices;
  private final Map<String, Route> routes = new ConcurrentHashMap<>();
  private final BiConsumer<String, String> gone;

  /**
   * @param gone receives the namespace and app of a removed route
   */
  Routes(KubernetesClient client, BiConsumer<String, String> gone) {
    this.gone = gone;
    spores =
        client
            .genericKubernetesResources(ResourceDefinitionContext.fromResourceType(Spore.class))
            .inAnyNamespace()
            .runnableInformer(0)
            .addIndexers(Map.of(BY_APP, spore -> List.of(spore.getMetadata().getName())));
    slices =
        client
            .discovery()
            .v1()
            .endpointSlices()
            .inAnyNamespace()
            .withLabel(LabelKeys.SPORE)
            .withLabels(Endpoints.OF_PODS)
            .runnableInformer(0)
            .addIndexers(Map.of(BY_APP, slice -> List.of(key(slice, Endpoints.service(slice)))));
    spores.addEventHandler(new AnyChange<>(spore -> refresh(spore.getMetadata().getName())));
    slices.addEventHandler(new AnyChange<>(slice -> refresh(Endpoints.service(slice))));
  }

  /** Returns when the caches have synced, however long the API server is away. */
  void start() throws InterruptedException {
    spores.exceptionHandler((_, _) -> true);
    slices.exceptionHandler((_, _) -> true);
    try {
      CompletableFuture.allOf(
              spores.start().toCompletableFuture(), slices.start().toCompletableFuture())
          .get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("cannot watch Spores and EndpointSlices", e);
    }
    spores.getIndexer().list().forEach(spore -> refresh(spore.getMetadata().getName()));
  }

  boolean isSynced() {
    return spores.hasSynced() && slices.hasSynced();
  }

  Optional<Route> find(String app) {
    return Optional.ofNullable(routes.get(app));
  }

  private synchronized void refresh(String app) {
    var owner = RouteTable.owner(spores.getIndexer().byIndex(BY_APP, app));
    var known = routes.get(app);
    var namespace = owner.map(spore -> spore.getMetadata().getNamespace()).orElse(null);
    if (known != null && !known.namespace().equals(namespace)) {
      routes.remove(app);
      gone.accept(known.namespace(), app);
      known = null;
    }
    if (owner.isEmpty()) {
      return;
    }
    var endpoints =
        RouteTable.endpoints(slices.getIndexer().byIndex(BY_APP, key(owner.get(), app)));
    if (known == null) {
      routes.put(app, new Route(namespace, app, endpoints, System::nanoTime));
    } else {
      known.replace(endpoints);
    }
  }

  private static String key(HasMetadata of, String app) {
    return of.getMetadata().getNamespace() + "/" + app;
  }

  @Override
  public void close() {
    spores.close();
    slices.close();
  }
}
