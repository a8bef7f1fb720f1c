package network.mandala.wallet.payment;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Base64;
import java.util.regex.Pattern;
import network.mandala.http.Json;
import network.mandala.wallet.PaymentResult;
import network.mandala.wallet.chain.AtomicBeef;
import network.mandala.wallet.chain.InvalidChainData;

/**
 * What a caller pays with: the header x-bsv-payment.
 *
 * @param bytes of the beef, as they came
 */
record PaymentHeader(String prefix, String suffix, AtomicBeef beef, byte[] bytes) {
  /** Opaque text without blanks, as a blank is what separates the two. */
  private static final Pattern PART = Pattern.compile("[\\x21-\\x7e]{1,300}");

  /**
   * @throws PaymentRefused if it is anything else
   */
  static PaymentHeader parse(String header) {
    var json = json(header);
    var prefix = part(json, "derivationPrefix");
    var suffix = part(json, "derivationSuffix");
    try {
      var bytes = Base64.getDecoder().decode(json.path("transaction").asText(""));
      return new PaymentHeader(prefix, suffix, AtomicBeef.parse(bytes), bytes);
    } catch (InvalidChainData e) {
      throw new PaymentRefused(
          PaymentResult.MALFORMED, "The transaction is not an AtomicBEEF: " + e.getMessage());
    } catch (IllegalArgumentException e) {
      throw new PaymentRefused(PaymentResult.MALFORMED, "The transaction is not valid base64.");
    }
  }

  private static ObjectNode json(String header) {
    try {
      // An empty header counts as an empty object, so that the refusal names what it lacks.
      if (Json.STRICT.readTree(header.isEmpty() ? "{}" : header) instanceof ObjectNode object) {
        return object;
      }
    } catch (JsonProcessingException _) {
      // The refusal does not repeat what the caller sent.
    }
    throw new PaymentRefused(
        PaymentResult.MALFORMED, "The X-BSV-Payment header is not valid JSON.");
  }

  private static String part(ObjectNode json, String name) {
    var text = json.path(name).asText("");
    if (!PART.matcher(text).matches()) {
      throw new PaymentRefused(
          PaymentResult.MALFORMED, "The X-BSV-Payment header has no " + name + ".");
    }
    return text;
  }
}
