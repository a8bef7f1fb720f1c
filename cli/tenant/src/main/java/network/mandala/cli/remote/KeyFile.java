package network.mandala.cli.remote;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.ConfigFolder;
import network.mandala.terminal.file.FileModes;

/**
 * A key in a file of its own: 64 hexadecimal digits, for its owner only. It is made once and never
 * written again: what the key owns would be lost with it.
 */
final class KeyFile {
  private static final int LONGEST = 200;
  private static final int KEY_BYTES = 32;

  private final Path path;

  KeyFile(Path path) {
    this.path = path;
  }

  boolean exists() {
    return Files.exists(path);
  }

  /** Fails, with what to do, for a file that others may read, or that has no key in it. */
  WalletKey read() {
    try {
      FileModes.requirePrivate(path);
      return WalletKey.parse(text());
    } catch (InvalidKey e) {
      throw new Failure(
          "the file " + path + " has no key in it: a key is 64 hexadecimal digits", e);
    } catch (IOException e) {
      throw new Failure("cannot read the key file " + path + ": " + e.getMessage(), e);
    }
  }

  private String text() throws IOException {
    try (var in = Files.newInputStream(path)) {
      return new String(in.readNBytes(LONGEST), java.nio.charset.StandardCharsets.US_ASCII);
    }
  }

  /** A new key; a file that is there already is never touched. */
  WalletKey make(SecureRandom random) {
    var key = random(random);
    try {
      ConfigFolder.make(path.toAbsolutePath().getParent());
      FileModes.createPrivate(
          path, (key.exportHex() + "\n").getBytes(java.nio.charset.StandardCharsets.US_ASCII));
      return key;
    } catch (FileAlreadyExistsException e) {
      throw new Failure("there is a file " + path + " already: it is not overwritten", e);
    } catch (IOException e) {
      throw new Failure("cannot make the key file " + path + ": " + e.getMessage(), e);
    }
  }

  private static WalletKey random(SecureRandom random) {
    var bytes = new byte[KEY_BYTES];
    while (true) {
      random.nextBytes(bytes);
      try {
        return WalletKey.parse(HexFormat.of().formatHex(bytes));
      } catch (InvalidKey outOfRange) {
        // One of about 2^128: the next one is a key.
      }
    }
  }
}
