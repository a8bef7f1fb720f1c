package network.mandala.admin.rotation;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import network.mandala.terminal.Console;

/** The bridge's open requests for payment. A session key seals them. */
record PaymentRequests(KubernetesClient client, String namespace, Console console) {

  /** A wallet may have sent the money already when the bridge refuses its request. */
  void awaitExpiry() throws InterruptedException {
    var config = client.configMaps().inNamespace(namespace).withName("mandala-bridge").require();
    var life =
        Serialization.unmarshal(config.getData().get("bridge.yaml"), JsonNode.class)
            .at("/payments/prefixLife")
            .asText("15m");
    console.progress(
        "waiting %s, until payment requests of the old key have expired".formatted(life));
    // The chart allows one number with s, m, h or d.
    Thread.sleep(Duration.parse((life.endsWith("d") ? "P" : "PT") + life));
  }
}
