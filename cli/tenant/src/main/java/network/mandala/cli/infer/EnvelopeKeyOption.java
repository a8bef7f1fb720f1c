package network.mandala.cli.infer;

import java.nio.file.Path;
import network.mandala.identity.InvalidKey;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.identity.fedai.KeyProfile;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that say who signs. */
public final class EnvelopeKeyOption {
  @Option(
      names = "--key",
      paramLabel = "FILE",
      description =
          "Signing key file: nsec, PEM or 64 hexadecimal digits (default: "
              + "~/.config/mandala/infer.key, created if missing).")
  private Path file;

  @Option(
      names = "--private-key",
      paramLabel = "KEY",
      description =
          "The signing key itself, instead of --key. Other users of this machine can see it. Hex "
              + "digits are Ed25519 if --key-id is given and is not an npub.")
  private String privateKey;

  @Option(
      names = "--key-id",
      paramLabel = "ID",
      description = "Key id known to the receiver (default: its npub, or its digits).")
  private String keyId;

  @Option(
      names = "--digits",
      paramLabel = "PROFILE",
      defaultValue = "SCHNORR",
      description =
          "Algorithm of a hexadecimal key: ${COMPLETION-CANDIDATES} (default ${DEFAULT-VALUE}).")
  private KeyProfile digits;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  public EnvelopePrivateKey key(Console console) {
    if (privateKey != null) {
      return given();
    }
    return file == null ? OwnKey.ofThisPerson(console) : new EnvelopeKeyFile(file).read(digits);
  }

  private EnvelopePrivateKey given() {
    if (file != null) {
      throw new ParameterException(command.commandLine(), "use either --key or --private-key");
    }
    // Only the first generation has key IDs that are not npubs.
    boolean isFirstGeneration =
        keyId != null
            && !keyId.startsWith("npub1")
            && !command.commandLine().getParseResult().hasMatchedOption("--digits");
    try {
      return EnvelopePrivateKey.parse(privateKey, isFirstGeneration ? KeyProfile.ED25519 : digits);
    } catch (InvalidKey e) {
      throw new Failure(
          "--private-key must be an nsec, PEM or 64 hexadecimal digits; for a file, use --key", e);
    }
  }

  public String keyId(EnvelopePrivateKey key) {
    return keyId == null ? key.publicKey().text() : keyId;
  }
}
