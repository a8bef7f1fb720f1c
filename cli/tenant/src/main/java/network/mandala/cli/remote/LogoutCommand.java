package network.mandala.cli.remote;

import java.util.Collections;
import network.mandala.tenant.client.BridgeUrl;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Ends the use of the last login. */
@Command(
    name = "logout",
    description =
        "Stops using the provider of the last login. Your key file and the provider's pinned key are kept.")
public final class LogoutCommand implements Runnable {
  @Mixin private OutputOption output;

  @Override
  public void run() {
    var url = Logins.ofThisPerson().clearCurrent().map(BridgeUrl::toString).orElse(null);
    output
        .console()
        .answer(
            () ->
                url == null
                    ? "you are not logged in"
                    : "logged out of " + url + "; your key file is kept",
            Collections.singletonMap("loggedOut", url));
  }
}
