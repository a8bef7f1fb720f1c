package network.mandala.cli.agent;

import java.util.function.UnaryOperator;
import network.mandala.tenant.service.archive.ApplicationExport;
import network.mandala.terminal.Failure;

/**
 * Finds the passphrase of an archive.
 *
 * @param environment null for a variable that is not set
 * @param person answers a prompt; null if there is nobody
 */
record Passphrase(UnaryOperator<String> environment, UnaryOperator<String> person) {
  private static final String VARIABLE = "MANDALA_PASSPHRASE";
  private static final int MIN_CHARACTERS = ApplicationExport.MIN_PASSPHRASE_CHARACTERS;

  static Passphrase ofProcess() {
    return new Passphrase(System::getenv, SecretValues::ask);
  }

  String read() {
    var given = environment.apply(VARIABLE);
    var passphrase = given == null ? person.apply("Passphrase") : given;
    if (passphrase == null || passphrase.isEmpty()) {
      throw new Failure(
          "an archive needs a passphrase: set " + VARIABLE + ", or run this on a terminal");
    }
    return passphrase;
  }

  /** A typing error would lock the file for good, so a person types it twice. */
  String choose() {
    var passphrase = read();
    if (passphrase.length() < MIN_CHARACTERS) {
      throw new Failure(
          "the passphrase protects all secrets and data: give it at least %d characters"
              .formatted(MIN_CHARACTERS));
    }
    if (environment.apply(VARIABLE) == null
        && !passphrase.equals(person.apply("Repeat the passphrase"))) {
      throw new Failure("the passphrases differ; nothing was exported");
    }
    return passphrase;
  }
}
