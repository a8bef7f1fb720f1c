package network.mandala.bridge.project;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import network.mandala.identity.PublicKey;
import network.mandala.ledger.database.LedgerDatabase;
import org.jdbi.v3.core.Handle;

/** Reserves quota for projects that not all replicas have seen yet. Uses the database's clock. */
public final class JdbiNewProjects {
  /** All replicas have seen a project by then, and count it by themselves. */
  private static final int SEEN_MINUTES = 10;

  /** Creation never takes this long, so a missing project was deleted. */
  private static final int MADE_MINUTES = 2;

  private final LedgerDatabase database;

  public JdbiNewProjects(LedgerDatabase database) {
    this.database = database;
  }

  /**
   * Reserves a project. Calls for one owner are serialized across replicas.
   *
   * @param allowed receives the owner's other reservations; may be retried
   * @return false if it is not allowed; then nothing is noted
   * @throws network.mandala.ledger.database.LedgerUnavailable if that is not known now
   */
  public boolean add(PublicKey owner, String project, Predicate<Set<String>> allowed) {
    return database.inTransaction(
        tx -> {
          // The lock serializes reservations of this owner.
          note(tx, owner, "");
          var others =
              new HashSet<>(
                  tx.createQuery(
                          """
                          select project_id from bridge_new_project
                          where owner = :owner and project_id not in ('', :project)
                          """)
                      .bind("owner", owner.hex())
                      .bind("project", project)
                      .mapTo(String.class)
                      .list());
          boolean isAllowed = allowed.test(others);
          if (isAllowed) {
            note(tx, owner, project);
          }
          return isAllowed;
        });
  }

  private static void note(Handle tx, PublicKey owner, String project) {
    tx.createUpdate(
            """
            insert into bridge_new_project (owner, project_id, made_at)
            values (:owner, :project, utc_timestamp(6))
            on duplicate key update made_at = utc_timestamp(6)
            """)
        .bind("owner", owner.hex())
        .bind("project", project)
        .execute();
  }

  /** Reserved projects, except those still being created. */
  public Set<String> projects() {
    return database.read(
        handle ->
            Set.copyOf(
                handle
                    .createQuery(
                        """
                        select project_id from bridge_new_project
                        where project_id <> ''
                          and made_at < utc_timestamp(6) - interval :minutes minute
                        """)
                    .bind("minutes", MADE_MINUTES)
                    .mapTo(String.class)
                    .list()));
  }

  /** Removes a reservation. */
  public void forget(String project) {
    database.inTransaction(
        tx ->
            tx.createUpdate("delete from bridge_new_project where project_id = :project")
                .bind("project", project)
                .execute());
  }

  /** Removes reservations that all replicas have seen. */
  public void forgetSeen() {
    database.inTransaction(
        tx ->
            tx.createUpdate(
                    """
                    delete from bridge_new_project
                    where made_at < utc_timestamp(6) - interval :minutes minute limit 10000
                    """)
                .bind("minutes", SEEN_MINUTES)
                .execute());
  }
}
