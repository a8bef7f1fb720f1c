package network.mandala.bridge.project;

import network.mandala.crds.project.Network;
import network.mandala.identity.PublicKey;

/**
 * A project that a key asks for.
 *
 * @param name for display; null: none
 * @param invitation a code as it was typed; null: none
 * @param storesKey whether it needs its namespace at once, for a wallet key
 */
public record ProjectRequest(
    PublicKey owner, String name, Network network, String invitation, boolean storesKey) {
  @Override
  public String toString() {
    return "project of " + owner.hex();
  }
}
