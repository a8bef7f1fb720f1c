package network.mandala.gateway.admin;

import network.mandala.ledger.database.LedgerDatabase;

/** Stores {@link RouterLists} in the ledger's database, for all replicas. */
final class JdbiRouterLists {
  private final LedgerDatabase database;

  JdbiRouterLists(LedgerDatabase database) {
    this.database = database;
  }

  String load() {
    return database.read(
        tx ->
            tx.createQuery("select lists from gateway_routers")
                .mapTo(String.class)
                .findOne()
                .orElse(RouterLists.EMPTY.json()));
  }

  void replace(String lists) {
    database.inTransaction(
        tx ->
            tx.createUpdate("replace into gateway_routers (only, lists) values (1, :lists)")
                .bind("lists", lists)
                .execute());
  }
}
