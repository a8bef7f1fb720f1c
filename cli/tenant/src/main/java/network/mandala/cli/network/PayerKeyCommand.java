package network.mandala.cli.network;

import network.mandala.cli.console.Table;
import network.mandala.p2p.PeerId;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.ConfigFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows who a person is on the network. */
@Command(
    name = "payer-key",
    description =
        "Shows the public key that signs your offers. A provider needs it for a prepaid account."
            + " The key is made if there is none.")
public final class PayerKeyCommand implements Runnable {
  @Mixin private OutputOption output;

  private record View(String publicKey, String peerId, String keyFile) {}

  @Override
  public void run() {
    var console = output.console();
    var key = PayerKey.loadOrCreate(ConfigFolder.ofThisPerson(), console);
    var view =
        new View(key.publicKey().hex(), PeerId.of(key.publicKey()).text(), key.file().toString());
    console.answer(
        () -> new Table("PUBLIC KEY", "PEER ID").row(view.publicKey(), view.peerId()).toString(),
        view);
  }
}
