package network.mandala.cli.spore;

import java.nio.file.Path;
import java.security.SecureRandom;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.spore.SporeKey;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.UserFiles;

/**
 * A publisher's key in a file of its own, as the older mesh keeps it: 64 raw bytes, for its owner
 * only. It is made once and never written again.
 */
final class SigningKeyFile {
  /** What the older mesh calls it. */
  static final String NAME = "private.key";

  private final Path path;

  SigningKeyFile(Path path) {
    this.path = path;
  }

  /** Fails, with what to do, for a file that others may read, or that has no key in it. */
  SporeKey read() {
    var ifMissing =
        "there is no key file %s: name yours (--key FILE), or make one: mandala spore keygen --out %s"
            .formatted(path, path.toAbsolutePath().getParent());
    var bytes = UserFiles.readKey(path, SporeKey.BYTES + 1, ifMissing);
    try {
      return SporeKey.parse(bytes);
    } catch (InvalidKey e) {
      throw new Failure("the file " + path + " has no key in it: " + e.getMessage(), e);
    }
  }

  /** A new key; a file that is there already is never touched. */
  SporeKey make(SecureRandom random) {
    var key = SporeKey.generate(random);
    UserFiles.createKey(path, key.bytes());
    return key;
  }
}
