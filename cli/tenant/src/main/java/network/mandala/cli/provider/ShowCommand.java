package network.mandala.cli.provider;

import network.mandala.cli.network.NetworkOption;
import network.mandala.cli.network.PurchaseHistory;
import network.mandala.cli.remote.KnownProviders;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.ConfigFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows one provider's announcement. */
@Command(
    name = "show",
    description =
        "Shows a provider's prices, capacity and reputation. The first use of a name pins it to"
            + " the provider's key.")
final class ShowCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private NetworkOption network;

  @Parameters(paramLabel = "NAME", description = "Name or peer ID of the provider.")
  private String name;

  @Override
  public void run() {
    var console = output.console();
    var folder = ConfigFolder.ofThisPerson();
    var known = new KnownProviders(folder);
    var providers = network.providers(console);
    var provider = providers.resolveAndPin(name, known, console);
    var view =
        ProviderView.of(provider, providers, known.pins(), new PurchaseHistory(folder).load());
    console.answer(() -> ProviderText.details(view), view);
  }
}
