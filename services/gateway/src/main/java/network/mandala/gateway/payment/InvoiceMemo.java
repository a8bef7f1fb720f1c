package network.mandala.gateway.payment;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import network.mandala.http.Json;
import network.mandala.identity.Sha256;
import network.mandala.identity.fedai.EnvelopePrivateKey;

/**
 * Ties an invoice to the request and caller that it was issued for, by an HMAC in its memo. So any
 * replica recognizes it without storing it, and nobody learns anything from it. The preimage cannot
 * do that: every node on the payment's route sees it.
 */
final class InvoiceMemo {
  private static final String PREFIX = "Inference ";
  private static final int TAG_BYTES = 16;

  private final String nodeId;
  private final byte[] secret;

  InvoiceMemo(String nodeId, EnvelopePrivateKey key) {
    this.nodeId = nodeId;
    this.secret = Sha256.of(bytes("mandala invoice memo\n" + key.export()));
  }

  /** Covers the hash and the amount, so that it is void on any other invoice. */
  String of(PayableCall call, byte[] paymentHash, long btcMillisatoshis) {
    var request = call.request();
    var covered =
        Json.array()
            .add(nodeId)
            .add(call.keyId())
            .add(request.requestId())
            .add(request.modelId())
            .add(request.prompt())
            .add(request.maxTokens())
            .add(HexFormat.of().formatHex(paymentHash))
            .add(btcMillisatoshis);
    var mac = Sha256.hmac(secret, bytes(covered.toString()));
    return PREFIX + HexFormat.of().formatHex(mac, 0, TAG_BYTES);
  }

  boolean matches(String memo, PayableCall call, byte[] paymentHash, long btcMillisatoshis) {
    return MessageDigest.isEqual(bytes(memo), bytes(of(call, paymentHash, btcMillisatoshis)));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
