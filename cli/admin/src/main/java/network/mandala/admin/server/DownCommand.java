package network.mandala.admin.server;

import java.util.Map;
import network.mandala.cli.console.ConfirmOption;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Removes the server with all its data. */
@Command(
    name = "down",
    description =
        "Deletes the server with all agents, balances and keys. K3s stays. Without a terminal it needs --yes.")
final class DownCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private ConfirmOption confirm;

  @Override
  public void run() {
    var console = output.console();
    var server = new Server(console);
    var settings = server.findSettings();
    if (settings.isEmpty()) {
      console.answer(() -> "this machine is no server", Map.of("removed", false));
      return;
    }
    confirm.requireExplicit(
        settings.get().domain() + " with all agents, balances and the key that holds your money");
    var rest = server.distribution() == Distribution.K3S ? " K3s is still installed." : "";
    server.remove();
    console.answer(
        () -> "The server is removed. Your values stay in " + Server.VALUES + "." + rest,
        Map.of("removed", true));
  }
}
