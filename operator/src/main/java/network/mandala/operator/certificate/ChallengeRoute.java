package network.mandala.operator.certificate;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressStatus;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.reconcile.Hashes;

/**
 * The Ingresses that route challenges to the operator: one for the token of an open order, and one
 * for all tokens of a shared domain. They must be in the namespace of the operator's Service.
 */
final class ChallengeRoute {

  static final String PATH = "/.well-known/acme-challenge/";

  /** The component of a shared domain's route. */
  static final String SHARED = "acme-shared";

  private static final String HTTP = "http";
  private static final int HTTP_PORT = 80;

  private ChallengeRoute() {}

  static String name(String host) {
    return "mandala-acme-" + Hashes.hex(host, 16);
  }

  static String sharedName(String host) {
    return name(host) + "-shared";
  }

  static String hostOf(Ingress route) {
    return route.getSpec().getRules().getFirst().getHost();
  }

  /** Whether it is the route of the order with this token. */
  static boolean isFor(Ingress route, String token) {
    var path = route.getSpec().getRules().getFirst().getHttp().getPaths().getFirst().getPath();
    return path.equals(PATH + token);
  }

  /** The address in the Ingress status, once there is one. */
  static Optional<InetSocketAddress> findAddress(Ingress route) {
    return Optional.ofNullable(route.getStatus())
        .map(IngressStatus::getLoadBalancer)
        .flatMap(balancer -> balancer.getIngress().stream().findFirst())
        .map(point -> point.getIp() == null ? point.getHostname() : point.getIp())
        .map(host -> InetSocketAddress.createUnresolved(host, HTTP_PORT));
  }

  static InetSocketAddress addressOf(URI url) {
    return InetSocketAddress.createUnresolved(
        url.getHost(), url.getPort() < 0 ? HTTP_PORT : url.getPort());
  }

  static Ingress ofOrder(
      OperatorConfig.Acme settings, String ingressClass, String host, String token) {
    var metadata = new ObjectMetaBuilder().withName(name(host)).withLabels(OrderRecord.LABELS);
    return desired(settings, ingressClass, metadata, host, token);
  }

  static Ingress ofSharedDomain(
      OperatorConfig.Acme settings, String ingressClass, String host, String account) {
    var metadata =
        new ObjectMetaBuilder()
            .withName(sharedName(host))
            .withLabels(OrderRecord.LABELS)
            .addToLabels(LabelKeys.COMPONENT, SHARED)
            .addToAnnotations(ObjectAnnotations.ACME_SHARED_WITH, account);
    return desired(settings, ingressClass, metadata, host, "");
  }

  /** An empty token stands for all. */
  private static Ingress desired(
      OperatorConfig.Acme settings,
      String ingressClass,
      ObjectMetaBuilder metadata,
      String host,
      String token) {
    var ingress =
        new IngressBuilder()
            .withMetadata(metadata.withNamespace(settings.namespace()).build())
            .withNewSpec()
            .addNewRule()
            .withHost(host)
            .withNewHttp()
            .addNewPath()
            .withPath(PATH + token)
            .withPathType(token.isEmpty() ? "Prefix" : "Exact")
            .withNewBackend()
            .withNewService()
            .withName(settings.service())
            .withNewPort()
            .withName(HTTP)
            .endPort()
            .endService()
            .endBackend()
            .endPath()
            .endHttp()
            .endRule()
            .endSpec();
    if (!ingressClass.isEmpty()) {
      ingress.editSpec().withIngressClassName(ingressClass).endSpec();
    }
    return ingress.build();
  }
}
