package network.mandala.gateway.admin;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import network.mandala.gateway.request.Refused;
import network.mandala.identity.Sha256;
import network.mandala.identity.fedai.NostrEvent;
import network.mandala.identity.fedai.SchnorrPublicKey;

/**
 * A request whose method, URL and body are signed by a Nostr event (NIP-98).
 *
 * @param id the event's 32-byte ID, which is accepted only once
 */
record SignedRequest(SchnorrPublicKey signer, byte[] id) {
  private static final String SCHEME = "Nostr ";
  private static final int KIND = 27235;
  private static final Duration WINDOW = Duration.ofSeconds(60);
  private static final int MAX_LENGTH = 16 << 10;
  private static final ObjectMapper JSON =
      new ObjectMapper(
          JsonFactory.builder()
              .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
              .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(8).build())
              .build());

  /** Verifies everything except replays, or throws {@link Refused}. */
  static SignedRequest check(
      String authorization, String method, String url, String body, Instant now) {
    var event = event(authorization);
    var signer =
        event
            .signer()
            .orElseThrow(() -> refused("the event's signature does not match its pubkey"));
    require(event.kind() == KIND, "kind: must be " + KIND);
    require(
        Math.abs(now.getEpochSecond() - event.createdAt()) <= WINDOW.toSeconds(),
        "created_at: must be within 60 s of now");
    require(event.tag("u").filter(url::equals).isPresent(), "u: must be " + url);
    require(event.tag("method").filter(method::equals).isPresent(), "method: must be " + method);
    var hash = HexFormat.of().formatHex(Sha256.of(body.getBytes(StandardCharsets.UTF_8)));
    var payload = event.tag("payload");
    require(
        payload.isEmpty() ? body.isEmpty() : payload.get().equals(hash),
        "payload: must be the SHA-256 of the body");
    return new SignedRequest(signer, HexFormat.of().parseHex(event.id()));
  }

  private static NostrEvent event(String authorization) {
    if (!authorization.startsWith(SCHEME) || authorization.length() > MAX_LENGTH) {
      throw refused("the header must be: Authorization: Nostr BASE64 (NIP-98)");
    }
    try {
      var json =
          JSON.readTree(Base64.getDecoder().decode(authorization.substring(SCHEME.length())));
      return new NostrEvent(
          text(json, "id"),
          text(json, "pubkey"),
          whole(json, "created_at"),
          Math.toIntExact(whole(json, "kind")),
          tags(json.path("tags")),
          text(json, "content"),
          text(json, "sig"));
    } catch (IOException | IllegalArgumentException | ArithmeticException e) {
      throw refused("the header does not contain a Nostr event");
    }
  }

  private static List<List<String>> tags(JsonNode json) {
    var tags = new ArrayList<List<String>>();
    for (var tag : json) {
      var values = new ArrayList<String>();
      for (var value : tag) {
        values.add(text(value));
      }
      tags.add(values);
    }
    return tags;
  }

  private static String text(JsonNode json, String name) {
    return text(json.path(name));
  }

  private static String text(JsonNode value) {
    if (!value.isTextual()) {
      throw new IllegalArgumentException("no text");
    }
    return value.textValue();
  }

  private static long whole(JsonNode json, String name) {
    var value = json.path(name);
    if (!value.isIntegralNumber() || !value.canConvertToLong()) {
      throw new IllegalArgumentException("not an integer");
    }
    return value.longValue();
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw refused(otherwise);
    }
  }

  private static Refused refused(String detail) {
    return new Refused(401, "invalid-authorization", List.of(detail));
  }
}
