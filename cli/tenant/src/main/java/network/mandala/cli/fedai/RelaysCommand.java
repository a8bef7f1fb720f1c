package network.mandala.cli.fedai;

import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows the relays that a node would choose. */
@Command(
    name = "relays",
    description = "Ranks Nostr relays as a node does, without connecting to them.")
final class RelaysCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private DiscoveryOptions discovery;

  @Override
  public void run() {
    var console = output.console();
    var relays = discovery.discover(console).path("relays");
    console.answer(relays::toPrettyString, relays);
  }
}
