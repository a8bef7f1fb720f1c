package network.mandala.cli.infer;

import java.io.IOException;
import java.security.SecureRandom;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.identity.fedai.KeyProfile;
import network.mandala.identity.fedai.SchnorrPrivateKey;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.ConfigFolder;

/** The key with which a person calls models who names no other. It is made once, and kept. */
public final class OwnKey {
  private OwnKey() {}

  /** By what others know it. */
  public static String npub(Console console) {
    return ofThisPerson(console).publicKey().text();
  }

  static EnvelopePrivateKey ofThisPerson(Console console) {
    var folder = ConfigFolder.ofThisPerson();
    var path = folder.resolve("infer.key");
    var file = new EnvelopeKeyFile(path);
    if (file.exists()) {
      return file.read(KeyProfile.SCHNORR);
    }
    try {
      ConfigFolder.make(folder);
    } catch (IOException e) {
      throw new Failure("cannot make the folder " + folder + ": " + e.getMessage(), e);
    }
    var key = SchnorrPrivateKey.generate(new SecureRandom());
    file.write(key);
    console.progress("created your signing key, %s: keep it secret".formatted(path));
    return key;
  }
}
