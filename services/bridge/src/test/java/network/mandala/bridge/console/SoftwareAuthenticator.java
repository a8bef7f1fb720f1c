package network.mandala.bridge.console;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;
import network.mandala.http.Json;
import network.mandala.identity.Sha256;

/** One ES256 passkey, and the browser's part, as WebAuthn lays out their bytes. */
final class SoftwareAuthenticator {
  private static final int PRESENT = 0x01;
  private static final int VERIFIED = 0x04;
  private static final int HAS_CREDENTIAL = 0x40;

  private final byte[] id = Sha256.of(utf8(UUID.randomUUID().toString()));
  private final KeyPair keys;
  String origin;
  boolean verifiesUser = true;

  SoftwareAuthenticator(String origin) throws GeneralSecurityException {
    var generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    keys = generator.generateKeyPair();
    this.origin = origin;
  }

  /** The body of {@code POST /v2/passkeys}. */
  Map<String, String> create(JsonNode options, String name) {
    var point = ((ECPublicKey) keys.getPublic()).getW();
    var coseKey =
        "a5010203262001215820%064x225820%064x".formatted(point.getAffineX(), point.getAffineY());
    var data =
        authenticatorData(options, HAS_CREDENTIAL) + "00".repeat(16) + "0020" + hex(id) + coseKey;
    // CBOR of {fmt: "none", attStmt: {}, authData: data}.
    var attestation =
        "a363666d74646e6f6e656761747453746d74a068617574684461746158%02x%s"
            .formatted(data.length() / 2, data);
    return Map.of(
        "name", name,
        "challenge", options.get("challenge").asText(),
        "clientDataJSON", base64(clientData("webauthn.create", options)),
        "attestationObject", base64(HexFormat.of().parseHex(attestation)));
  }

  /** The body of {@code POST /v2/sign-in/passkey}. */
  Map<String, String> get(JsonNode options) throws GeneralSecurityException {
    var client = clientData("webauthn.get", options);
    var data = HexFormat.of().parseHex(authenticatorData(options, 0));
    var signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(keys.getPrivate());
    signature.update(data);
    signature.update(Sha256.of(client));
    return Map.of(
        "challenge", options.get("challenge").asText(),
        "credentialId", base64(id),
        "clientDataJSON", base64(client),
        "authenticatorData", base64(data),
        "signature", base64(signature.sign()));
  }

  /** In hexadecimal. The count stays 0, as with synced passkeys. */
  private String authenticatorData(JsonNode options, int flags) {
    return hex(Sha256.of(utf8(options.get("rpId").asText())))
        + "%02x00000000".formatted(flags | PRESENT | (verifiesUser ? VERIFIED : 0));
  }

  private byte[] clientData(String type, JsonNode options) {
    return Json.bytes(
        Map.of("type", type, "challenge", options.get("challenge").asText(), "origin", origin));
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
