package network.mandala.cli.remote;

import network.mandala.cli.console.Console;
import network.mandala.identity.bsv.WalletKey;

/** The key by which bridges know a person who names no other. It is made once, and kept. */
public final class OwnIdentity {
  private OwnIdentity() {}

  public static WalletKey key(Console console) {
    return ProviderLogin.key(Logins.ofThisPerson().standardKeyFile(), console);
  }
}
