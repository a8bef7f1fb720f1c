package network.mandala.cli.infer;

import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows the public half of a key. */
@Command(name = "show", description = "Shows the public key in every supported format.")
final class KeysShowCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private EnvelopeKeyOption signer;

  @Override
  public void run() {
    var console = output.console();
    var ways = KeyView.of(signer.key(console).publicKey());
    console.answer(() -> KeyView.text(ways), ways);
  }
}
