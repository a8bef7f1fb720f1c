package network.mandala.bridge.project;

import network.mandala.ledger.database.LedgerDatabase;

/** The IDs that projects have had. They are kept after the deletion. */
record JdbiCreatedProjects(LedgerDatabase database) {
  /** An account counts too, because earlier releases record nothing else. */
  boolean contains(String projectId) {
    return database.read(
        handle ->
            handle
                .createQuery(
                    """
                    select exists (select 1 from bridge_created_project where project_id = :id)
                      or exists (select 1 from project where project_id = :id)
                    """)
                .bind("id", projectId)
                .mapTo(boolean.class)
                .one());
  }

  /** Idempotent. */
  void add(String projectId) {
    database.inOneStatement(
        handle ->
            handle
                .createUpdate("insert ignore into bridge_created_project (project_id) values (:id)")
                .bind("id", projectId)
                .execute());
  }
}
