package network.mandala.cli.fedai;

import java.security.SecureRandom;
import network.mandala.http.Json;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.identity.fedai.KeyProfile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Prints a new key pair. */
@Command(
    name = "gen-keys",
    description = "Prints a new key pair as JSON, including the private key.")
final class GenKeysCommand implements Runnable {
  @Spec private CommandSpec command;

  @Option(
      names = "--profile",
      paramLabel = "PROFILE",
      defaultValue = "SCHNORR",
      description =
          "${COMPLETION-CANDIDATES}: npub and nsec, or PEM for the first protocol generation (default ${DEFAULT-VALUE}).")
  private KeyProfile profile;

  @Override
  public void run() {
    var key = EnvelopePrivateKey.generate(profile, new SecureRandom());
    var pair =
        Json.object()
            .put("publicKey", key.publicKey().text())
            .put("privateKey", key.export().strip());
    command.commandLine().getOut().printf("%s%n", pair.toPrettyString()).flush();
  }
}
