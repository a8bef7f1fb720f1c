package network.mandala.ledger.archive;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HexFormat;
import network.mandala.identity.PrivateKey;
import network.mandala.identity.PublicKey;
import network.mandala.identity.Sha256;

/**
 * What the installation signs for an archive. Hashes are SHA-256, in hexadecimal.
 *
 * @param previousHash of the JSON of the project's checkpoint before; empty for the first
 * @param contentHash of the compressed rows
 * @param position after those rows
 */
public record Checkpoint(
    String format,
    String projectId,
    long number,
    String previousHash,
    String contentHash,
    Position position) {
  private static final String FORMAT = "mandala-checkpoint-1";

  public static Checkpoint of(
      String projectId, long number, String previousHash, byte[] content, Position position) {
    return new Checkpoint(FORMAT, projectId, number, previousHash, hash(content), position);
  }

  public Signed sign(PrivateKey key) {
    var json = ArchiveJson.write(this);
    var signature = key.sign(json.getBytes(StandardCharsets.UTF_8));
    return new Signed(json, HexFormat.of().formatHex(signature), key.publicKey().hex());
  }

  private static String hash(byte[] bytes) {
    return HexFormat.of().formatHex(Sha256.of(bytes));
  }

  /** A checkpoint as it is stored: the exact bytes, signed like a receipt. */
  public record Signed(String json, String signature, String publicKey) {
    /**
     * @throws DamagedArchive if it is not a checkpoint
     */
    public Checkpoint parse() {
      return ArchiveJson.read(json, Checkpoint.class, "a checkpoint");
    }

    public String hash() {
      return Checkpoint.hash(json.getBytes(StandardCharsets.UTF_8));
    }

    /** Whether one of these keys, in hexadecimal, signed it. */
    public boolean isSignedBy(Collection<String> keys) {
      try {
        return keys.contains(publicKey)
            && PublicKey.parse(publicKey)
                .verify(json.getBytes(StandardCharsets.UTF_8), HexFormat.of().parseHex(signature));
      } catch (IllegalArgumentException e) {
        return false;
      }
    }
  }
}
