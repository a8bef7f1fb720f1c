package network.mandala.network.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.identity.job.SortedJson;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * Ed25519 over a message's canonical JSON: without {@code type}, with an empty {@code signature},
 * members sorted, and numbers written by their declared type, whatever they look like on the wire.
 */
public final class Signatures {
  static final String SIGNATURE = "signature";
  static final String PUBLIC_KEY = "pubkey";

  /** The members that are floating point numbers: 100 is signed as 100.0. */
  private static final Set<String> FRACTIONS =
      Set.of(
          "/reward",
          "/requirements/min_vram_gb",
          "/requirements/min_ram_gb",
          "/session/max_tokens_per_window",
          "/tokens_processed",
          "/energy_kwh_estimate",
          "/latency_ms",
          "/receipt/tokens_processed",
          "/receipt/energy_kwh_estimate",
          "/receipt/latency_ms",
          "/capabilities/total_memory_gb",
          "/capabilities/gpus/memory_gb",
          "/capabilities/min_vram_gb",
          "/policies/latency_ms");

  private Signatures() {}

  /** Adds {@code pubkey} and {@code signature} to the body, and returns it. */
  public static ObjectNode sign(ObjectNode body, Ed25519PrivateKey key) {
    body.put(PUBLIC_KEY, key.publicKey().hex());
    return body.put(SIGNATURE, HexFormat.of().formatHex(key.sign(preimage(body))));
  }

  /** Signs an execution manifest, whose preimage has no member {@code signature} at all. */
  static ObjectNode signManifest(ObjectNode manifest, Ed25519PrivateKey key) {
    return manifest.put(SIGNATURE, HexFormat.of().formatHex(key.sign(canonical(manifest))));
  }

  /** Whether the key that this member names has signed the body. Both have passed the schema. */
  static boolean isValid(ObjectNode body, String keyMember) {
    var key = HexFormat.of().parseHex(body.path(keyMember).asText());
    var signature = HexFormat.of().parseHex(body.path(SIGNATURE).asText());
    var preimage = preimage(body);
    // Bouncy Castle, because the JDK takes several times as long.
    return key.length == Ed25519.PUBLIC_KEY_SIZE
        && signature.length == Ed25519.SIGNATURE_SIZE
        && Ed25519.verify(signature, 0, key, 0, preimage, 0, preimage.length);
  }

  /** The bytes that are signed. Equal messages have equal preimages, however they are written. */
  public static byte[] preimage(ObjectNode body) {
    var members = members(body, "");
    members.remove("type");
    members.put(SIGNATURE, "");
    if (body.has("reward")) {
      // An offer is signed with its defaults.
      members.putIfAbsent("mode", "batch");
      members.putIfAbsent("requirements", Map.of());
      members.putIfAbsent("policy_refs", List.of());
    }
    return SortedJson.of(members).getBytes(StandardCharsets.UTF_8);
  }

  /** The body as it is sent and stored. */
  public static byte[] canonical(ObjectNode body) {
    return SortedJson.of(members(body, "")).getBytes(StandardCharsets.UTF_8);
  }

  static Map<String, Object> members(JsonNode object, String path) {
    var members = new HashMap<String, Object>();
    object
        .properties()
        .forEach(
            member ->
                members.put(
                    member.getKey(), value(member.getValue(), path + "/" + member.getKey())));
    return members;
  }

  private static Object value(JsonNode node, String path) {
    return switch (node.getNodeType()) {
      case OBJECT -> members(node, path);
      case ARRAY -> node.valueStream().map(entry -> value(entry, path)).toList();
      case NUMBER ->
          node.isIntegralNumber() && !FRACTIONS.contains(path)
              ? node.numberValue()
              : (Object) node.doubleValue();
      case STRING -> node.textValue();
      case BOOLEAN -> node.booleanValue();
      case NULL, MISSING, BINARY, POJO -> null;
    };
  }
}
