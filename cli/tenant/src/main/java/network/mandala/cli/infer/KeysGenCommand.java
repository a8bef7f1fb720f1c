package network.mandala.cli.infer;

import java.nio.file.Path;
import java.security.SecureRandom;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.identity.fedai.KeyProfile;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes a key. */
@Command(
    name = "gen",
    description =
        "Generates a signing key in a file that only you can read, and prints the public key.")
final class KeysGenCommand implements Runnable {
  @Mixin private OutputOption output;

  @Option(
      names = "--out",
      required = true,
      paramLabel = "FILE",
      description = "File for the private key. An existing file is not overwritten.")
  private Path file;

  @Option(
      names = "--profile",
      paramLabel = "PROFILE",
      defaultValue = "SCHNORR",
      description =
          "${COMPLETION-CANDIDATES}: Nostr's npub and nsec, or PEM for the first protocol"
              + " generation (default ${DEFAULT-VALUE}).")
  private KeyProfile profile;

  @Override
  public void run() {
    var key = EnvelopePrivateKey.generate(profile, new SecureRandom());
    new EnvelopeKeyFile(file).write(key);
    var ways = KeyView.of(key.publicKey());
    var console = output.console();
    console.progress("made " + file + ": keep it secret");
    console.answer(() -> KeyView.text(ways), ways);
  }
}
