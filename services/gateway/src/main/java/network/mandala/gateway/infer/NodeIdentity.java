package network.mandala.gateway.infer;

import java.time.Instant;
import java.util.UUID;
import network.mandala.identity.fedai.Envelope;
import network.mandala.identity.fedai.EnvelopePrivateKey;

/** The gateway's identity as a node of the fed-ai network. */
public record NodeIdentity(String id, String keyId, EnvelopePrivateKey key) {
  public Envelope sign(String payload, Instant now) {
    return Envelope.sign(payload, UUID.randomUUID().toString(), now.toEpochMilli(), keyId, key);
  }
}
