package network.mandala.cli.payment;

import java.util.UUID;
import network.mandala.terminal.Console;
import picocli.CommandLine.Option;

/** The idempotency key of a transfer. */
public final class KeyOption {
  @Option(
      names = "--key",
      paramLabel = "KEY",
      description = "Idempotency key: repeating it moves nothing more (default: generated).")
  private String key;

  /** Shows a generated key first: who is interrupted needs it to retry. */
  public String announce(Console console) {
    if (key != null) {
      return key;
    }
    var generated = UUID.randomUUID().toString();
    console.progress("to retry without moving it twice, add --key " + generated);
    return generated;
  }
}
