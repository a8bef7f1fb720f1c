package network.mandala.ledger.replay;

/** The replay table of each process. */
public enum ReplayTable {
  BRIDGE("bridge_request", "request"),
  GATEWAY("gateway_nonce", "call_id");

  final String table;
  final String name;

  ReplayTable(String table, String name) {
    this.table = table;
    this.name = name;
  }
}
