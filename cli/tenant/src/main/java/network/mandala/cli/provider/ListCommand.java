package network.mandala.cli.provider;

import network.mandala.cli.network.NetworkOption;
import network.mandala.cli.network.PurchaseHistory;
import network.mandala.cli.remote.KnownProviders;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.ConfigFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the announced providers. */
@Command(
    name = "list",
    aliases = "ls",
    description = "Lists the providers and what they say that they offer.")
final class ListCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private NetworkOption network;

  @Override
  public void run() {
    var console = output.console();
    var folder = ConfigFolder.ofThisPerson();
    var pins = new KnownProviders(folder).pins();
    var history = new PurchaseHistory(folder).load();
    var providers = network.providers(console);
    var views =
        providers.all().stream().map(it -> ProviderView.of(it, providers, pins, history)).toList();
    console.answer(() -> ProviderText.list(views), views);
  }
}
