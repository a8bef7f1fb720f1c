package network.mandala.cli.remote;

import network.mandala.tenant.client.BridgeUrl;

/** The cause of a failure to open a bridge for which the person has no key file. */
public final class NoKey extends Exception {
  NoKey(BridgeUrl bridge) {
    super(bridge.toString());
  }

  public BridgeUrl bridge() {
    return BridgeUrl.parse(getMessage());
  }
}
