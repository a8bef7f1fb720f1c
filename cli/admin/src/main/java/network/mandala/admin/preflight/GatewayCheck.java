package network.mandala.admin.preflight;

import static network.mandala.admin.preflight.CheckResult.failed;
import static network.mandala.admin.preflight.CheckResult.ok;
import static network.mandala.admin.preflight.CheckResult.warning;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mandala.admin.preflight.ClusterSurvey.Gateway;
import network.mandala.admin.preflight.ClusterSurvey.Listener;

/** The checks of ingress and certificates for an installation behind a Gateway. Pure. */
record GatewayCheck(ClusterSurvey cluster, ChartValues given) {
  private static final String NAME = "ingress.gateway.name";
  private static final String NAMESPACE = "ingress.gateway.namespace";
  private static final String PODS = "ingress.namespace";

  /** If the values name a Gateway, or if nothing else can route and they name nothing else. */
  boolean applies() {
    return !given.text(NAME).isEmpty()
        || (cluster.ingressControllers().isEmpty()
            && given.text("ingress.className").isEmpty()
            && !cluster.gateways().isEmpty());
  }

  CheckResult routes() {
    if (cluster.gateways().isEmpty()) {
      return failed("ingress", "there is no Gateway: create one, or remove " + NAME);
    }
    return findChosen()
        .map(this::routes)
        .orElseGet(
            () ->
                failed(
                    "ingress",
                    "set %s and %s to one of: %s"
                        .formatted(
                            NAMESPACE,
                            NAME,
                            String.join(
                                ", ",
                                cluster.gateways().stream().map(GatewayCheck::id).toList()))));
  }

  private CheckResult routes(Gateway gateway) {
    var names = gateway.listeners().stream().map(Listener::name).toList();
    if (!names.containsAll(namedListeners())) {
      return failed(
          "ingress", "set ingress.gateway.listeners to some of: " + String.join(", ", names));
    }
    if (usable(gateway).isEmpty()) {
      return failed(
          "ingress",
          "Gateway %s allows no HTTPRoutes from other namespaces: set allowedRoutes on its listeners"
              .formatted(id(gateway)));
    }
    var pods = given.text(PODS).isEmpty() ? gateway.podNamespaces() : Set.of(given.text(PODS));
    if (pods.size() != 1) {
      return failed(
          "ingress", "set %s to where the pods of Gateway %s run".formatted(PODS, id(gateway)));
    }
    var namespace = pods.iterator().next();
    var result =
        gateway.isProgrammed()
            ? ok(
                "ingress",
                "Gateway %s, with pods in namespace %s".formatted(id(gateway), namespace))
            : warning(
                "ingress",
                "Gateway %s is not programmed: check its controller".formatted(id(gateway)));
    return result.setting(
        Map.of(NAME, gateway.name(), NAMESPACE, gateway.namespace(), PODS, namespace));
  }

  CheckResult certificates() {
    if (given.at("tls.acme.enabled").asBoolean(false)) {
      return failed(
          "certificates",
          "a Gateway's listeners hold the certificates: set tls.acme.enabled=false");
    }
    if (given.text("url.scheme").equals("http")) {
      return ok("certificates", "as your values say");
    }
    return findChosen().stream()
            .flatMap(gateway -> usable(gateway).stream())
            .anyMatch(listener -> listener.protocol().equals("HTTPS"))
        ? ok("certificates", "from the Gateway's listeners")
        : warning("certificates", "no HTTPS listener allows the routes: add one to the Gateway");
  }

  private Optional<Gateway> findChosen() {
    var chosen =
        cluster.gateways().stream()
            .filter(it -> given.text(NAME).isEmpty() || given.text(NAME).equals(it.name()))
            .filter(
                it ->
                    given.text(NAMESPACE).isEmpty() || given.text(NAMESPACE).equals(it.namespace()))
            .toList();
    return chosen.size() == 1 ? Optional.of(chosen.getFirst()) : Optional.empty();
  }

  private List<Listener> usable(Gateway gateway) {
    return gateway.listeners().stream()
        .filter(it -> namedListeners().isEmpty() || namedListeners().contains(it.name()))
        .filter(it -> it.protocol().startsWith("HTTP") && !it.routesFrom().equals("Same"))
        .toList();
  }

  private List<String> namedListeners() {
    return given.at("ingress.gateway.listeners").valueStream().map(it -> it.asText()).toList();
  }

  private static String id(Gateway gateway) {
    return gateway.namespace() + "/" + gateway.name();
  }
}
