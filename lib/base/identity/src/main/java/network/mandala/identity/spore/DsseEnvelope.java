package network.mandala.identity.spore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;

/** An in-toto statement with Ed25519 signatures, in the JSON envelope of DSSE 1.0. */
final class DsseEnvelope {
  private static final String TYPE = "application/vnd.in-toto+json";
  private static final int MAX_SIGNATURES = 10;
  private static final int SIGNATURE_BYTES = 64;

  private DsseEnvelope() {}

  static byte[] sign(byte[] statement, SporeSigner key) {
    var base64 = Base64.getEncoder();
    return "{\"payloadType\":\"%s\",\"payload\":\"%s\",\"signatures\":[{\"sig\":\"%s\"}]}"
        .formatted(
            TYPE,
            base64.encodeToString(statement),
            base64.encodeToString(key.sign(message(statement))))
        .getBytes(UTF_8);
  }

  /** The statement, if one of the signatures is the signer's. */
  static byte[] verify(byte[] envelope, SporePublicKey signer) {
    var in = new JsonInput(envelope);
    var texts = new HashMap<String, String>();
    var signatures = new ArrayList<String>();
    in.object(
        "the envelope",
        name -> {
          switch (name) {
            case "payload", "payloadType" -> texts.put(name, in.text(name));
            case "signatures" -> in.array(name, () -> readSignature(in, signatures));
            default -> in.skip("the envelope");
          }
        });
    in.end("the envelope");
    if (!TYPE.equals(texts.get("payloadType"))) {
      throw new InvalidSbom("payloadType is not " + TYPE);
    }
    if (signatures.size() > MAX_SIGNATURES) {
      throw new InvalidSbom("it has more than " + MAX_SIGNATURES + " signatures");
    }
    var statement = decode(texts.getOrDefault("payload", ""));
    var message = message(statement);
    if (signatures.stream()
        .map(DsseEnvelope::decode)
        .noneMatch(each -> each.length == SIGNATURE_BYTES && signer.verify(message, each))) {
      throw new InvalidSbom("it was altered, or is not signed with the bundle's key " + signer);
    }
    return statement;
  }

  private static void readSignature(JsonInput in, List<String> signatures) {
    in.object(
        "a signature",
        name -> {
          if (name.equals("sig")) {
            signatures.add(in.text(name));
          } else {
            in.skip("a signature");
          }
        });
  }

  /** DSSE allows both alphabets. */
  private static byte[] decode(String base64) {
    try {
      return Base64.getDecoder().decode(base64.replace('-', '+').replace('_', '/'));
    } catch (IllegalArgumentException _) {
      throw new InvalidSbom("its payload or a signature is not base64");
    }
  }

  /**
   * The pre-authentication encoding. It is longer than the 32 bytes that a bundle's signature
   * covers, so neither signature can stand for the other.
   */
  private static byte[] message(byte[] statement) {
    var head =
        ("DSSEv1 " + TYPE.length() + " " + TYPE + " " + statement.length + " ").getBytes(UTF_8);
    return ByteBuffer.allocate(head.length + statement.length).put(head).put(statement).array();
  }
}
