package network.mandala.operator.certificate;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.reconcile.Labels;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the route for a challenge and waits until it works. Thread-safe. */
final class ChallengeSolver {

  private static final Logger log = LoggerFactory.getLogger(ChallengeSolver.class);

  private final KubernetesClient client;
  private final OperatorConfig.Acme settings;
  private final String ingressClass;
  private final Clock clock;
  private final CountDownLatch closed;

  /**
   * @param closed released at shutdown
   */
  ChallengeSolver(
      KubernetesClient client,
      OperatorConfig.Acme settings,
      String ingressClass,
      Clock clock,
      CountDownLatch closed) {
    this.client = client;
    this.settings = settings;
    this.ingressClass = ingressClass;
    this.clock = clock;
    this.closed = closed;
  }

  /** Returns when validation can be requested. */
  void present(String host, Http01Challenge challenge) throws InterruptedException {
    client
        .resource(ChallengeRoute.ofOrder(settings, ingressClass, host, challenge.getToken()))
        .fieldManager(Labels.FIELD_MANAGER)
        .forceConflicts()
        .serverSideApply();
    var begun = clock.instant();
    var check = SelfCheck.BEGUN;
    while (!check.isOver(Duration.between(begun, clock.instant()))) {
      if (closed.await(SelfCheck.INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new InterruptedException("shutting down");
      }
      var controller = findController(host);
      if (controller.isPresent()) {
        check =
            check.after(
                SelfCheck.ask(
                    controller.get(), host, challenge.getToken(), challenge.getAuthorization()));
      }
    }
    if (!check.hasPassed()) {
      log.warn(
          "The ingress controller ({}) did not serve the challenge for {}; requesting validation anyway. Set tls.acme.selfCheckUrl to an HTTP address of the ingress controller.",
          findController(host).map(InetSocketAddress::getHostString).orElse("address unknown"),
          host);
    }
  }

  void cleanUp(String host) {
    route(host).delete();
  }

  private Optional<InetSocketAddress> findController(String host) {
    return Optional.ofNullable(settings.selfCheckUrl())
        .map(ChallengeRoute::addressOf)
        .or(() -> Optional.ofNullable(route(host).get()).flatMap(ChallengeRoute::findAddress));
  }

  private Resource<Ingress> route(String host) {
    return client
        .network()
        .v1()
        .ingresses()
        .inNamespace(settings.namespace())
        .withName(ChallengeRoute.name(host));
  }
}
