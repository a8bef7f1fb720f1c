package network.mandala.p2p;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import network.mandala.http.Json;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.fedai.Ed25519PrivateKey;

/** A peer's Ed25519 key on disk: {@code {"public_key": HEX, "secret_key": HEX}}. */
public final class KeyFile {
  private static final int SEED_BYTES = 32;
  private static final int MAX_BYTES = 4096;

  private KeyFile() {}

  /** Reads the key, or makes one that only its owner can read. Safe for concurrent processes. */
  public static Ed25519PrivateKey loadOrCreate(Path file) throws IOException {
    if (!Files.exists(file)) {
      create(file.toAbsolutePath());
    }
    return load(file);
  }

  /**
   * @throws IOException if it holds no key; the message repeats nothing of the file
   */
  public static Ed25519PrivateKey load(Path file) throws IOException {
    byte[] content;
    try (var in = Files.newInputStream(file)) {
      content = in.readNBytes(MAX_BYTES);
    }
    try {
      var json = Json.STRICT.readTree(content);
      var key = Ed25519PrivateKey.parse(json.path("secret_key").asText());
      if (!json.path("public_key").asText().equalsIgnoreCase(key.publicKey().hex())) {
        throw new IOException("The public_key in " + file + " does not belong to its secret_key.");
      }
      return key;
    } catch (JsonProcessingException | InvalidKey _) {
      throw new IOException(
          file
              + " is no key file: it must be JSON with public_key and secret_key, 64 hexadecimal digits each.");
    }
  }

  private static void create(Path file) throws IOException {
    var seed = new byte[SEED_BYTES];
    new SecureRandom().nextBytes(seed);
    var secret = HexFormat.of().formatHex(seed);
    var json =
        Json.object()
            .put("public_key", Ed25519PrivateKey.parse(secret).publicKey().hex())
            .put("secret_key", secret);
    // A temporary file is private. A link appears whole, and never replaces another process's key.
    var written = Files.createTempFile(Files.createDirectories(file.getParent()), "key", null);
    try {
      Files.writeString(written, json.toPrettyString() + "\n");
      Files.createLink(file, written);
    } catch (FileAlreadyExistsException _) {
      // The other process's key is used.
    } finally {
      Files.delete(written);
    }
  }
}
