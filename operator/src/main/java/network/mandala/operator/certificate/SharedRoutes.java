package network.mandala.operator.certificate;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.reconcile.Labels;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The challenge routes of shared domains. The leader writes them. Every replica watches them and
 * those of open orders, to know whose challenge a token is. Thread-safe.
 *
 * <p>Answering for the other provider is safer than a redirect: nothing can loop, no server fetches
 * an address that a tenant chose, and whoever buys a vanished provider's domain gains nothing. In
 * return, a new account key must be shared again.
 */
final class SharedRoutes implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(SharedRoutes.class);

  private final KubernetesClient client;
  private final OperatorConfig.Acme settings;
  private final String ingressClass;
  private final SharedIndexInformer<Ingress> routes;
  private final Set<String> refused = ConcurrentHashMap.newKeySet();

  SharedRoutes(KubernetesClient client, OperatorConfig.Acme settings, String ingressClass) {
    this.client = client;
    this.settings = settings;
    this.ingressClass = ingressClass;
    routes =
        client
            .network()
            .v1()
            .ingresses()
            .inNamespace(settings.namespace())
            .withLabelIn(LabelKeys.COMPONENT, OrderRecord.COMPONENT, ChallengeRoute.SHARED)
            .runnableInformer(0);
  }

  void start() {
    routes.exceptionHandler(
        (_, e) -> {
          log.warn("Cannot list and watch the routes of challenges, retrying: {}", e.getMessage());
          return true;
        });
    var _ = routes.start();
  }

  boolean hasSynced() {
    return routes.hasSynced();
  }

  /** The other provider's account, if the host is shared and no order here has the token. */
  Optional<String> findOtherAccount(String host, String token) {
    boolean isOwn =
        find(ChallengeRoute.name(host))
            .filter(route -> ChallengeRoute.isFor(route, token))
            .isPresent();
    return isOwn ? Optional.empty() : findAccount(host);
  }

  /**
   * Makes the routes match the accounts, which are by host.
   *
   * @param afterSharing is called with each host whose route has got a new account
   * @param refusalChanged is called with each host for which {@link #isRefused} has changed
   */
  void update(
      Map<String, String> accounts,
      Consumer<String> afterSharing,
      Consumer<String> refusalChanged) {
    for (var route : routes.getStore().list()) {
      var host = ChallengeRoute.hostOf(route);
      if (Labels.label(route, LabelKeys.COMPONENT).equals(ChallengeRoute.SHARED)
          && !accounts.containsKey(host)) {
        tryWrite(host, () -> client.resource(route).delete());
      }
    }
    refused.retainAll(accounts.keySet());
    accounts.forEach(
        (host, account) -> {
          boolean exists =
              findAccount(host).filter(account::equals).isPresent()
                  || tryWrite(
                      host,
                      () -> {
                        apply(host, account);
                        afterSharing.accept(host);
                      });
          boolean hasChanged = exists ? refused.remove(host) : refused.add(host);
          if (hasChanged) {
            refusalChanged.accept(host);
          }
        });
  }

  boolean isRefused(String host) {
    return refused.contains(host);
  }

  private void apply(String host, String account) {
    client
        .resource(ChallengeRoute.ofSharedDomain(settings, ingressClass, host, account))
        .fieldManager(Labels.FIELD_MANAGER)
        .forceConflicts()
        .serverSideApply();
  }

  /** One host's failure must not hold up the others. */
  private static boolean tryWrite(String host, Runnable change) {
    try {
      change.run();
      return true;
    } catch (KubernetesClientException e) {
      log.warn("Cannot change the challenge route of {}, will retry: {}", host, e.getMessage());
      return false;
    }
  }

  private Optional<String> findAccount(String host) {
    return find(ChallengeRoute.sharedName(host))
        .map(route -> Labels.annotation(route, ObjectAnnotations.ACME_SHARED_WITH))
        .filter(account -> !account.isEmpty());
  }

  private Optional<Ingress> find(String name) {
    return Optional.ofNullable(
        routes.getStore().getByKey(Cache.namespaceKeyFunc(settings.namespace(), name)));
  }

  @Override
  public void close() {
    routes.close();
  }
}
