package network.mandala.admin.migrate;

import java.util.Optional;
import network.mandala.ledger.database.LedgerDatabase;

/** The import's own queries of the ledger's database. Each write can be repeated. */
record JdbiImportRows(LedgerDatabase database) {
  void register(String identityKey) {
    database.inTransaction(
        tx ->
            tx.createUpdate(
                    """
                    insert ignore into bridge_user (identity_key, registered_at)
                    values (:key, utc_timestamp(6))
                    """)
                .bind("key", identityKey)
                .execute());
  }

  /** Leaves a host with the project that has it. */
  void addDomain(String projectId, String host, String target) {
    database.inTransaction(
        tx ->
            tx.createUpdate(
                    """
                    insert ignore into bridge_domain (host, project_id, target, proved_at)
                    values (:host, :project, :target, utc_timestamp(3))
                    """)
                .bind("host", host)
                .bind("project", projectId)
                .bind("target", target)
                .execute());
  }

  Optional<String> findProjectOf(String host) {
    return database.read(
        tx ->
            tx.createQuery("select project_id from bridge_domain where host = :host")
                .bind("host", host)
                .mapTo(String.class)
                .findOne());
  }

  Optional<Long> findBookedSatoshis(String entryKey) {
    return database.read(
        tx ->
            tx.createQuery("select tenant_funds from entry where idempotency_key = :key")
                .bind("key", entryKey)
                .mapTo(Long.class)
                .findOne());
  }
}
