package network.mandala.cli.spore;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes a publisher's key. */
@Command(
    name = "keygen",
    description = "Generates a key for signing spores, and prints the public key.")
final class KeygenCommand implements Runnable {
  @Mixin private OutputOption output;

  @Option(
      names = {"--out", "-out"},
      paramLabel = "DIR",
      defaultValue = "./out",
      description =
          "Output folder for private.key (default ${DEFAULT-VALUE}). An existing file is "
              + "not overwritten.")
  private Path folder;

  @Override
  public void run() {
    var file = folder.resolve(SigningKeyFile.NAME);
    var key = new SigningKeyFile(file).make(new SecureRandom());
    var publicKey = key.publicKey().base64();
    output
        .console()
        .answer(
            () -> "Private key: %s (keep it secret)%nPublic key: %s".formatted(file, publicKey),
            Map.of("privateKeyFile", file.toString(), "publicKey", publicKey));
  }
}
