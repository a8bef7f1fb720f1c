package network.mandala.cli.spore;

import java.time.Duration;
import network.mandala.identity.spore.SporePublicKey;
import network.mandala.identity.spore.SporeSigner;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that let an external command sign in place of a key file. */
final class SignOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--sign-command",
      paramLabel = "COMMAND",
      description =
          "A shell command that signs in place of --key, for example with a KMS. It reads the"
              + " message from its input or from $SPORE_MESSAGE_FILE, and prints the Ed25519"
              + " signature, raw or in base64.")
  private String command;

  @Option(
      names = "--sign-timeout",
      paramLabel = "DURATION",
      defaultValue = "60s",
      description = "How long each signature may take, from 1s to 1h (default ${DEFAULT-VALUE}).")
  private Duration timeout;

  boolean hasCommand() {
    return command != null;
  }

  SporeSigner signer(SporePublicKey publicKey) {
    require(!command.isBlank(), "--sign-command is empty");
    require(
        timeout.toSeconds() >= 1 && timeout.compareTo(Duration.ofHours(1)) <= 0,
        "--sign-timeout must be from 1s to 1h");
    return new CommandSigner(command, publicKey, timeout);
  }

  /** Ends the command with a usage error unless the condition holds. */
  void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new ParameterException(spec.commandLine(), otherwise);
    }
  }
}
