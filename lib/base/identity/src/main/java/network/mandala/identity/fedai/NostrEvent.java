package network.mandala.identity.fedai;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.Sha256;

/**
 * An event of Nostr (NIP-01): what relays keep, and what HTTP requests are signed with (NIP-98).
 *
 * @param id SHA-256 of what is signed, 64 hexadecimal digits
 * @param publicKey whose it is said to be, 64 hexadecimal digits
 * @param createdAt in seconds since 1970
 * @param sig 128 hexadecimal digits
 */
public record NostrEvent(
    String id,
    String publicKey,
    long createdAt,
    int kind,
    List<List<String>> tags,
    String content,
    String sig) {
  private static final Pattern SIGNATURE = Pattern.compile("[0-9a-f]{128}");

  public NostrEvent {
    tags = tags.stream().map(List::copyOf).toList();
  }

  public static NostrEvent sign(
      SchnorrPrivateKey key, Instant at, int kind, List<List<String>> tags, String content) {
    var publicKey = key.publicKey().hex();
    var unsigned = new NostrEvent("", publicKey, at.getEpochSecond(), kind, tags, content, "");
    var signed = unsigned.signedBytes();
    return new NostrEvent(
        HexFormat.of().formatHex(Sha256.of(signed)),
        publicKey,
        unsigned.createdAt,
        kind,
        tags,
        content,
        HexFormat.of().formatHex(key.sign(signed)));
  }

  /** Who signed it; empty where the signature or the id is not of this event. */
  public Optional<SchnorrPublicKey> signer() {
    var signed = signedBytes();
    if (!SIGNATURE.matcher(sig).matches()
        || !HexFormat.of().formatHex(Sha256.of(signed)).equals(id)) {
      return Optional.empty();
    }
    try {
      var key = SchnorrPublicKey.parse(publicKey);
      boolean good =
          key.hex().equals(publicKey) && key.verify(signed, HexFormat.of().parseHex(sig));
      return good ? Optional.of(key) : Optional.empty();
    } catch (InvalidKey e) {
      return Optional.empty();
    }
  }

  /** The value of the first tag of this name. */
  public Optional<String> tag(String name) {
    return tags.stream()
        .filter(tag -> tag.size() > 1 && tag.getFirst().equals(name))
        .map(tag -> tag.get(1))
        .findFirst();
  }

  /** As it goes over the wire. */
  public String json() {
    return "{\"id\":%s,\"pubkey\":%s,\"created_at\":%d,\"kind\":%d,\"tags\":%s,\"content\":%s,\"sig\":%s}"
        .formatted(
            JsonText.quote(id),
            JsonText.quote(publicKey),
            createdAt,
            kind,
            tagsJson(),
            JsonText.quote(content),
            JsonText.quote(sig));
  }

  private byte[] signedBytes() {
    return "[0,%s,%d,%d,%s,%s]"
        .formatted(JsonText.quote(publicKey), createdAt, kind, tagsJson(), JsonText.quote(content))
        .getBytes(StandardCharsets.UTF_8);
  }

  private String tagsJson() {
    return tags.stream()
        .map(tag -> tag.stream().map(JsonText::quote).collect(Collectors.joining(",", "[", "]")))
        .collect(Collectors.joining(",", "[", "]"));
  }
}
