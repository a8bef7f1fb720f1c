package network.mandala.inference;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Base64;
import network.mandala.identity.CanonicalJson;
import network.mandala.identity.fedai.EnvelopePrivateKey;

/** What every manifest of the fed-ai network shares. Pure. */
public final class NodeManifest {
  private NodeManifest() {}

  /** Signs the canonical form of the unsigned manifest. */
  public static ObjectNode signed(
      ObjectNode unsigned, String keyId, EnvelopePrivateKey key, Instant now) {
    var signature = key.sign(CanonicalJson.bytes(unsigned.toString()));
    var signed = unsigned.deepCopy();
    signed
        .putObject("signature")
        .put("signature", Base64.getEncoder().encodeToString(signature))
        .put("keyId", keyId)
        .put("signedAtMs", now.toEpochMilli());
    return signed;
  }
}
