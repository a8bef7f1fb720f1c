package network.mandala.network.message;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import network.mandala.http.Json;
import network.mandala.identity.Sha256;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.p2p.PeerId;

/** The signed terms under which a peer runs jobs. Announcements name it by ID and hash. */
public final class ExecutionManifest {
  /** The version of the protocol. */
  public static final String VERSION = "1.0.0";

  private static final int ID_BYTES = 8;

  private ExecutionManifest() {}

  public static String id(PeerId peer) {
    return "manifest-" + HexFormat.of().formatHex(peer.bytes(), 0, ID_BYTES);
  }

  public static ObjectNode sign(List<String> models, Instant issuedAt, Ed25519PrivateKey key) {
    var manifest =
        Json.object()
            .put("manifest_id", id(PeerId.of(key.publicKey())))
            .put("version", VERSION)
            .put("issuer_pubkey", key.publicKey().hex())
            .put("issued_at", issuedAt.getEpochSecond());
    manifest
        .putObject("policies")
        .set("models_allowed", Members.array(models, ProviderOffering.MAX_MODELS));
    manifest.putObject("capabilities").putArray("execution_modes").add("batch").add("session");
    return Signatures.signManifest(manifest, key);
  }

  public static String hash(ObjectNode manifest) {
    return HexFormat.of().formatHex(Sha256.of(Signatures.canonical(manifest)));
  }
}
