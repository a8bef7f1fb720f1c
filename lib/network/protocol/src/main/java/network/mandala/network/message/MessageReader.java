package network.mandala.network.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.mandala.http.Json;
import network.mandala.network.message.InvalidMessage.Reason;
import network.mandala.p2p.Host;
import network.mandala.p2p.PeerId;

/** Turns a stranger's bytes into a {@link Message}: size, JSON, schema, time, author, signature. */
public final class MessageReader {
  /** How long a message with a time in it is passed on. */
  public static final Duration MAX_AGE = Duration.ofMinutes(10);

  /** How far another peer's clock may be ahead. */
  public static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);

  /** How far ahead a message may expire. */
  public static final Duration MAX_LIFETIME = Duration.ofDays(1);

  /** Shallow, so that a message can be passed on inside a response. */
  private static final int MAX_DEPTH = 16;

  private MessageReader() {}

  /** Reads the JSON of a message from the topic of this type. */
  public static ObjectNode parse(MessageType type, byte[] data) throws InvalidMessage {
    if (data.length > Host.MAX_MESSAGE_BYTES) {
      throw new InvalidMessage(
          Reason.OVERSIZED, "a message has at most " + Host.MAX_MESSAGE_BYTES + " bytes");
    }
    var body =
        object(data).orElseThrow(() -> new InvalidMessage(Reason.MALFORMED, "not a JSON object"));
    if (!type.word().equals(body.path("type").textValue())) {
      throw new InvalidMessage(Reason.UNKNOWN_TYPE, "this topic carries the type " + type.word());
    }
    return body;
  }

  /** A JSON object within the limits of untrusted input; empty for anything else. */
  public static Optional<ObjectNode> object(byte[] data) {
    try {
      return Json.STRICT.readTree(data) instanceof ObjectNode object
          ? Optional.of(object)
          : Optional.empty();
    } catch (IOException | NumberFormatException _) {
      return Optional.empty();
    }
  }

  /** Checks a message that gossipsub has attributed to this author. */
  public static Message read(MessageType type, ObjectNode body, PeerId author, Instant now)
      throws InvalidMessage {
    checkForm(type, body);
    checkTime(body, type == MessageType.RECEIPT ? "completed_at" : "timestamp", now);
    return verify(type, body, author);
  }

  /**
   * Checks a signed message that came in a query, of any age. Its author is the key that signed it.
   */
  public static Message readSigned(MessageType type, JsonNode json) throws InvalidMessage {
    if (!(json instanceof ObjectNode body)) {
      throw new InvalidMessage(Reason.MALFORMED, "the " + type.word() + " is not a JSON object");
    }
    checkForm(type, body);
    if (Signatures.canonical(body).length > Host.MAX_MESSAGE_BYTES) {
      throw new InvalidMessage(
          Reason.OVERSIZED, "a message has at most " + Host.MAX_MESSAGE_BYTES + " bytes");
    }
    if (!body.has(keyMember(type))) {
      throw new InvalidMessage(Reason.FORGED, "the " + type.word() + " is not signed");
    }
    return verify(type, body, PeerId.ofPublicKey(body.get(keyMember(type)).asText()));
  }

  private static void checkForm(MessageType type, ObjectNode body) throws InvalidMessage {
    if (!isWithinLimits(body, MAX_DEPTH)) {
      throw new InvalidMessage(
          Reason.MALFORMED,
          "nested more than " + MAX_DEPTH + " levels deep, or a number is out of range");
    }
    Schemas.check(type, body);
    // The schema's pattern lets a final line break pass.
    if (body.has("payer") && !PeerId.isValid(body.get("payer").asText())) {
      throw new InvalidMessage(Reason.MALFORMED, "payer is no peer ID");
    }
  }

  /** Arithmetic on a number such as 1e999999999 would take minutes. */
  private static boolean isWithinLimits(JsonNode node, int depth) {
    if (node.isBigDecimal()) {
      return Double.isFinite(node.doubleValue())
          && Math.abs((long) node.decimalValue().scale()) < 400;
    }
    return !node.isContainerNode()
        || (depth > 0 && node.valueStream().allMatch(child -> isWithinLimits(child, depth - 1)));
  }

  private static void checkTime(ObjectNode body, String member, Instant now) throws InvalidMessage {
    long age = now.getEpochSecond() - body.path(member).asLong(now.getEpochSecond());
    if (age > MAX_AGE.toSeconds() || -age > MAX_CLOCK_SKEW.toSeconds()) {
      throw new InvalidMessage(
          Reason.EXPIRED,
          "%s is %d s away from this peer's clock".formatted(member, Math.abs(age)));
    }
    long left = body.path("expires_at").asLong(now.getEpochSecond()) - now.getEpochSecond();
    if (left < 0 || left > MAX_LIFETIME.plus(MAX_CLOCK_SKEW).toSeconds()) {
      throw new InvalidMessage(
          Reason.EXPIRED, "expires_at has passed, or is more than a day ahead");
    }
  }

  private static Message verify(MessageType type, ObjectNode body, PeerId author)
      throws InvalidMessage {
    var keyMember = keyMember(type);
    // Older peers send announcements, offers and claims with gossipsub's signature only.
    if (body.has(keyMember) || body.has(Signatures.SIGNATURE)) {
      require(Signatures.isValid(body, keyMember), "the signature is wrong");
      require(
          PeerId.ofPublicKey(body.get(keyMember).asText()).equals(author),
          keyMember + " is not the author's key");
    }
    return switch (type) {
      case ANNOUNCE -> {
        require(author.text().equals(body.get("peer_id").asText()), "peer_id is not the author");
        yield Announce.of(body, author);
      }
      case WORK_OFFER -> WorkOffer.of(body, author);
      case JOB_CLAIM -> {
        require(
            author.text().equals(body.get("agent_peer_id").asText()),
            "agent_peer_id is not the author");
        yield JobClaim.of(body, author);
      }
      case RECEIPT -> new Receipt(author, body);
      case ACKNOWLEDGMENT -> {
        var receipt = (Receipt) readSigned(MessageType.RECEIPT, body.get("receipt"));
        require(receipt.isFor(author), "the receipt names another payer");
        yield new Acknowledgment(author, receipt, body);
      }
      case PROVIDER -> ProviderAnnouncement.of(body, author);
    };
  }

  private static String keyMember(MessageType type) {
    return type == MessageType.RECEIPT ? Receipt.EXECUTOR : Signatures.PUBLIC_KEY;
  }

  private static void require(boolean holds, String otherwise) throws InvalidMessage {
    if (!holds) {
      throw new InvalidMessage(Reason.FORGED, otherwise);
    }
  }
}
