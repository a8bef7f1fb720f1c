package network.mandala.gateway;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Clock;
import java.util.Optional;
import network.mandala.gateway.config.GatewayConfig;
import network.mandala.gateway.heartbeat.Heartbeat;
import network.mandala.gateway.infer.NodeIdentity;
import network.mandala.gateway.manifest.Manifests;
import network.mandala.gateway.relay.Relays;
import network.mandala.gateway.telemetry.GatewayMetrics;
import network.mandala.http.Json;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.identity.fedai.SchnorrPrivateKey;

/**
 * Announces the gateway to the fed-ai network: a manifest for the router, and a capabilities event
 * for Nostr relays.
 */
final class NetworkPresence implements AutoCloseable {

  private final Manifests manifests;
  private volatile Relays relays;

  private NetworkPresence(
      GatewayConfig config,
      NodeIdentity node,
      Heartbeat heartbeat,
      GatewayMetrics metrics,
      Clock clock) {
    manifests =
        Manifests.start(
            config.manifest(),
            node,
            () -> heartbeat.descriptor(config.limits().load()),
            () -> Optional.ofNullable(relays).flatMap(Relays::found),
            metrics,
            clock);
    if (config.relays().discover() || config.relays().publish()) {
      relays =
          Relays.start(
              config.relays(), node.id(), node.key(), manifests::announcement, metrics, clock);
    }
  }

  static NetworkPresence start(
      GatewayConfig config,
      NodeIdentity node,
      Heartbeat heartbeat,
      GatewayMetrics metrics,
      Clock clock) {
    return new NetworkPresence(config, node, heartbeat, metrics, clock);
  }

  /** Relays and peers support only second-generation (Schnorr) keys. */
  static void requireKey(GatewayConfig config, EnvelopePrivateKey key) {
    if (key instanceof SchnorrPrivateKey) {
      return;
    }
    if (!config.offload().peers().isEmpty()) {
      throw new IllegalArgumentException(
          "offload.peers: node.keyFile must be an nsec; peers do not support Ed25519");
    }
    if (config.relays().publish()) {
      throw new IllegalArgumentException(
          "relays.publish: node.keyFile must be an nsec; relays do not support Ed25519");
    }
  }

  String manifest() {
    return manifests.json();
  }

  /** Adds the publication state to the body of /status. */
  String status(String ofNode) {
    try {
      var status = (ObjectNode) Json.PLAIN.readTree(ofNode);
      var at = manifests.publishedAt();
      if (at.isPresent()) {
        status.put("manifestToldAtMs", at.get().toEpochMilli());
      }
      if (relays != null) {
        status.set("relays", relays.state());
      }
      return status.toString();
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the status is not valid JSON", e);
    }
  }

  @Override
  public void close() {
    manifests.close();
    if (relays != null) {
      relays.close();
    }
  }
}
