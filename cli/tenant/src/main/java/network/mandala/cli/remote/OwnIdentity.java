package network.mandala.cli.remote;

import network.mandala.identity.bsv.WalletKey;
import network.mandala.terminal.Console;

/** The key by which bridges know a person who names no other. It is made once, and kept. */
public final class OwnIdentity {
  private OwnIdentity() {}

  public static WalletKey key(Console console) {
    return ProviderLogin.key(Logins.ofThisPerson().standardKeyFile(), console);
  }
}
