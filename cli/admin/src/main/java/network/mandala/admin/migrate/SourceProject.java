package network.mandala.admin.migrate;

import java.util.List;
import java.util.Map;
import network.mandala.crds.project.Admin;
import network.mandala.crds.project.Network;

/**
 * A checked project of the older database, in this system's terms.
 *
 * @param name null for none
 * @param domains AGENT or FRONTEND, by host
 * @param privateKey 64 hex digits; empty for none
 * @param passesKey whether its agents get that key
 * @param notes what was changed or left out
 */
record SourceProject(
    String id,
    String name,
    Network network,
    long balanceSatoshis,
    List<Admin> admins,
    Map<String, String> domains,
    String privateKey,
    boolean passesKey,
    Map<String, String> variables,
    List<String> notes) {

  /** As older clients name it. */
  String networkWord() {
    return network == Network.TEST ? "testnet" : "mainnet";
  }

  @Override
  public String toString() {
    return id;
  }
}
