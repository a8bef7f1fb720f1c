package network.mandala.operator.config;

import java.util.List;
import network.mandala.runtime.config.ConfigReader;

/**
 * The Gateway (of the Gateway API) to which agents' routes attach.
 *
 * @param name empty if agents get Ingresses instead
 * @param listeners those that serve the hosts below the installation's domain; empty: all
 */
public record GatewayRef(String name, String namespace, List<String> listeners) {

  public static final GatewayRef NONE = new GatewayRef("", "", List.of());

  /** An HTTPRoute may have this many parents. */
  private static final int MAX_LISTENERS = 32;

  static GatewayRef read(ConfigReader in) {
    var gateway =
        new GatewayRef(
            in.text("ingress.gateway.name", "", "Gateway for HTTPRoutes; unset for Ingresses"),
            in.text("ingress.gateway.namespace", "kube-system", "namespace of that Gateway"),
            in.names("ingress.gateway.listeners", "its listeners for own hosts; unset for all"));
    in.require(
        gateway.listeners().size() <= MAX_LISTENERS,
        "ingress.gateway.listeners: must have at most %d names".formatted(MAX_LISTENERS));
    return gateway;
  }

  public boolean isSet() {
    return !name.isEmpty();
  }

  /** As messages name it. */
  public String describe() {
    return "Gateway " + namespace + "/" + name;
  }
}
