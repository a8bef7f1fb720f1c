package network.mandala.bridge.model;

import java.net.URI;
import java.util.List;
import network.mandala.runtime.config.ConfigReader;

/**
 * Where models are.
 *
 * @param gatewayUrl null without a gateway
 */
public record ModelSettings(URI gatewayUrl, List<String> sharedProjects) {
  public static ModelSettings read(ConfigReader in) {
    return new ModelSettings(
        in.uriOrNull(
            "inference.gatewayUrl",
            "the gateway's http:// URL in the cluster, with /v1; unset: no models are offered"),
        in.texts("inference.sharedProjects", "projects whose Runners serve everyone"));
  }
}
