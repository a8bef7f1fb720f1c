package network.mandala.cli.infer;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.identity.fedai.KeyProfile;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.UserFiles;

/** A key in a file of its own, for its owner only: nsec, PEM or 64 hexadecimal digits. */
final class EnvelopeKeyFile {
  private static final int LONGEST = 1000;

  private final Path path;

  EnvelopeKeyFile(Path path) {
    this.path = path;
  }

  boolean exists() {
    return Files.exists(path);
  }

  /**
   * Fails, with what to do, for a file that others may read, or that has no key in it.
   *
   * @param ofDigits what 64 hexadecimal digits are
   */
  EnvelopePrivateKey read(KeyProfile ofDigits) {
    var ifMissing =
        "there is no key file %s: make one with mandala signing-key gen --out %s"
            .formatted(path, path);
    var bytes = UserFiles.readKey(path, LONGEST, ifMissing);
    try {
      return EnvelopePrivateKey.parse(new String(bytes, StandardCharsets.US_ASCII), ofDigits);
    } catch (InvalidKey e) {
      throw new Failure("the file " + path + " has no key in it: " + e.getMessage(), e);
    }
  }

  /** Writes a new key; a file that is there already is never touched. */
  void write(EnvelopePrivateKey key) {
    UserFiles.createKey(path, (key.export().strip() + "\n").getBytes(StandardCharsets.US_ASCII));
  }
}
