package network.mandala.accounting.receipt;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import network.mandala.identity.PrivateKey;
import network.mandala.identity.PublicKey;
import network.mandala.identity.Sha256;

/**
 * The signed receipt of a paid call. Payer and agent's project have the same one. It is written and
 * signed like a receipt of usage, but is no part of a chain.
 *
 * @param signature in hexadecimal, like the key
 */
public record CallReceipt(CallReceiptBody body, String signature, String publicKey) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HexFormat HEX = HexFormat.of();

  public static CallReceipt sign(CallReceiptBody body, PrivateKey key) {
    return new CallReceipt(body, HEX.formatHex(key.sign(utf8(body.json()))), key.publicKey().hex());
  }

  /**
   * Reads {@link #json} or {@link #header}.
   *
   * @throws IllegalArgumentException that says what is wrong, also if the sums or the hash are
   */
  public static CallReceipt parse(String text) {
    var json = text.startsWith("{") ? text : decode(text);
    var tree = tree(json);
    var receipt =
        new CallReceipt(
            body(tree.path("body")),
            tree.path("signature").asText(),
            tree.path("publicKey").asText());
    if (!tree(receipt.json()).equals(tree)) {
      throw new IllegalArgumentException("its members, sums or hash were changed");
    }
    return receipt;
  }

  /** From the columns of a call. */
  public static CallReceipt of(String body, String signature, String publicKey) {
    return new CallReceipt(body(tree(body)), signature, publicKey);
  }

  public boolean isSignedBy(Collection<PublicKey> keys) {
    try {
      return keys.stream()
          .filter(key -> key.hex().equals(publicKey))
          .anyMatch(key -> key.verify(utf8(body.json()), HEX.parseHex(signature)));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** One line of canonical JSON with body, hash, publicKey and signature. */
  public String json() {
    var signed = body.json();
    return "{\"body\":%s,\"hash\":\"%s\",\"publicKey\":\"%s\",\"signature\":\"%s\"}"
        .formatted(signed, HEX.formatHex(Sha256.of(utf8(signed))), publicKey, signature);
  }

  /** {@link #json} in Base64, for an HTTP header. */
  public String header() {
    return Base64.getEncoder().encodeToString(utf8(json()));
  }

  private static CallReceiptBody body(JsonNode json) {
    if (!json.path("format").asText().equals(CallReceiptBody.FORMAT)) {
      throw new IllegalArgumentException("its format is not " + CallReceiptBody.FORMAT);
    }
    try {
      var body =
          new CallReceiptBody(
              json.path("callId").asText(),
              Instant.parse(json.path("at").asText()),
              json.path("payerId").asText(),
              json.path("caller").asText(),
              json.path("projectId").asText(),
              json.path("project").asText(),
              json.path("agent").asText(),
              json.path("path").asText(),
              Long.parseLong(json.path("satoshis").asText()),
              new ProviderShare(
                  Integer.parseInt(json.path("shareBasisPoints").asText()),
                  Integer.parseInt(json.path("shareCarryBefore").asText())));
      if (!json.path("shareSatoshis").asText().equals(Long.toString(body.shareSatoshis()))) {
        throw new IllegalArgumentException("its share does not follow from its price");
      }
      return body;
    } catch (DateTimeException | NumberFormatException | ArithmeticException e) {
      throw new IllegalArgumentException("its time or one of its numbers cannot be read", e);
    }
  }

  private static String decode(String header) {
    try {
      return new String(Base64.getDecoder().decode(header), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("it is neither JSON nor Base64", e);
    }
  }

  private static JsonNode tree(String json) {
    try {
      return JSON.reader()
          .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .with(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)
          .readTree(json);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("it is not JSON", e);
    }
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
