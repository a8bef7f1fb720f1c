package network.mandala.accounting.receipt;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.money.Satoshis;
import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.accounting.usage.Window;
import network.mandala.identity.CanonicalJson;

/** Receipts as canonical JSON. Integers are strings: a number in JSON is a double. */
public final class ReceiptJson {
  private static final ObjectReader READER =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build()
          .readerFor(JsonNode.class);
  private static final int INITIAL_CAPACITY = 2048;
  private static final String FORMAT = "mandala-receipt-1";

  /**
   * Older verifiers refuse meters that they do not know, but accept any device. So optional meters
   * are written as devices, and have the divisor of one.
   */
  private static final String AS_DEVICE = "gpu/mandala.network/";

  private ReceiptJson() {}

  private static String nameOf(MeterItem item) {
    return item.meter().isOptional() ? AS_DEVICE + item.text() : item.text();
  }

  private static MeterItem itemOf(String name) {
    if (name.startsWith(AS_DEVICE)) {
      for (var meter : Meter.values()) {
        if (meter.isOptional() && name.equals(AS_DEVICE + meter.text())) {
          return MeterItem.of(meter);
        }
      }
    }
    return MeterItem.parse(name);
  }

  static String body(ReceiptBody body) {
    var json = new StringBuilder(INITIAL_CAPACITY);
    body(json, body);
    return json.toString();
  }

  static String receipt(Receipt receipt) {
    var json = new StringBuilder(INITIAL_CAPACITY).append("{\"body\":");
    body(json, receipt.body());
    text(json, ",\"hash\":", receipt.hash());
    text(json, ",\"publicKey\":", receipt.publicKey());
    text(json, ",\"signature\":", receipt.signature());
    return json.append('}').toString();
  }

  /**
   * Reads the canonical JSON of a body.
   *
   * @throws IllegalArgumentException that says what is wrong
   */
  public static ReceiptBody parseBody(String json) {
    var body = bodyOf(new Members(tree(json), "the body"));
    requireCanonical(json, body.json());
    return body;
  }

  /**
   * Reads the canonical JSON of a receipt.
   *
   * @throws IllegalArgumentException that says what is wrong
   */
  static Receipt parseReceipt(String json) {
    var members = new Members(tree(json), "the receipt");
    var receipt =
        new Receipt(
            bodyOf(new Members(members.get("body"), "body")),
            members.text("hash"),
            members.text("signature"),
            members.text("publicKey"));
    requireCanonical(json, receipt.json());
    return receipt;
  }

  private static JsonNode tree(String json) {
    try {
      return READER.readTree(json);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("it is not JSON", e);
    }
  }

  /** Members that nobody knows, another order, white space or another number: all differ here. */
  private static void requireCanonical(String given, String canonical) {
    if (!given.equals(canonical)) {
      throw new IllegalArgumentException(
          "it is not in the canonical form of RFC 8785, or has members that no receipt has");
    }
  }

  private static ReceiptBody bodyOf(Members members) {
    if (!FORMAT.equals(members.text("format"))) {
      throw new IllegalArgumentException("its format is not " + FORMAT);
    }
    var lines = new ArrayList<ReceiptLine>();
    for (var node : members.array("readings")) {
      lines.add(lineOf(new Members(node, "a reading")));
    }
    return new ReceiptBody(
        members.text("projectId"),
        members.number("sequence"),
        members.text("previousHash"),
        new Window(
            members.time("windowStart"), Duration.ofSeconds(members.number("windowSeconds"))),
        members.time("issuedAt"),
        lines,
        Millisatoshis.of(members.number("msat")),
        Millisatoshis.of(members.number("msatCarryBefore")),
        Satoshis.of(members.number("satoshis")),
        Millisatoshis.of(members.number("msatCarryAfter")),
        Satoshis.of(members.number("balanceAfter")));
  }

  private static ReceiptLine lineOf(Members members) {
    return new ReceiptLine(
        itemOf(members.text("item")),
        members.number("quantity"),
        Millisatoshis.of(members.number("price")),
        members.number("priceVersion"),
        members.number("carryBefore"),
        Millisatoshis.of(members.number("msat")),
        members.number("carryAfter"),
        members.text("evidence"));
  }

  /** The members of an object that has to have them. */
  private record Members(JsonNode node, String name) {
    JsonNode get(String member) {
      var value = node.get(member);
      if (value == null) {
        throw new IllegalArgumentException(name + " has no " + member);
      }
      return value;
    }

    String text(String member) {
      var value = get(member);
      if (!value.isTextual()) {
        throw new IllegalArgumentException(member + " of " + name + " is not a string");
      }
      return value.textValue();
    }

    long number(String member) {
      try {
        return Long.parseLong(text(member));
      } catch (NumberFormatException e) {
        throw new IllegalArgumentException(member + " of " + name + " is not an integer", e);
      }
    }

    Instant time(String member) {
      try {
        return Instant.parse(text(member));
      } catch (DateTimeParseException e) {
        throw new IllegalArgumentException(member + " of " + name + " is not a time", e);
      }
    }

    JsonNode array(String member) {
      var value = get(member);
      if (!value.isArray()) {
        throw new IllegalArgumentException(member + " of " + name + " is not a list");
      }
      return value;
    }
  }

  /** Members in their order, which is that of RFC 8785: it is written here forevery debit. */
  private static void body(StringBuilder json, ReceiptBody body) {
    number(json, "{\"balanceAfter\":", body.balanceAfter().value());
    text(json, ",\"format\":", FORMAT);
    text(json, ",\"issuedAt\":", body.issuedAt().toString());
    number(json, ",\"msat\":", body.amount().value());
    number(json, ",\"msatCarryAfter\":", body.carryAfter().value());
    number(json, ",\"msatCarryBefore\":", body.carryBefore().value());
    text(json, ",\"previousHash\":", body.previousHash());
    text(json, ",\"projectId\":", body.projectId());
    json.append(",\"readings\":[");
    var separator = "";
    for (var line : body.lines()) {
      json.append(separator);
      line(json, line);
      separator = ",";
    }
    number(json, "],\"satoshis\":", body.satoshis().value());
    number(json, ",\"sequence\":", body.sequence());
    number(json, ",\"windowSeconds\":", body.window().length().toSeconds());
    text(json, ",\"windowStart\":", body.window().start().toString());
    json.append('}');
  }

  private static void line(StringBuilder json, ReceiptLine line) {
    number(json, "{\"carryAfter\":", line.carryAfter());
    number(json, ",\"carryBefore\":", line.carryBefore());
    number(json, ",\"divisor\":", line.item().meter().divisor());
    text(json, ",\"evidence\":", line.evidence());
    text(json, ",\"item\":", nameOf(line.item()));
    number(json, ",\"msat\":", line.amount().value());
    number(json, ",\"price\":", line.price().value());
    number(json, ",\"priceVersion\":", line.priceVersion());
    number(json, ",\"quantity\":", line.quantity());
    json.append('}');
  }

  private static void number(StringBuilder json, String name, long value) {
    json.append(name).append('"').append(value).append('"');
  }

  private static void text(StringBuilder json, String name, String value) {
    json.append(name).append(CanonicalJson.quote(value));
  }
}
