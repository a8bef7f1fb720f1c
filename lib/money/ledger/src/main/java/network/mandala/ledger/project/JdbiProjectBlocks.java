package network.mandala.ledger.project;

import java.util.Set;
import network.mandala.ledger.database.LedgerDatabase;

/** The IDs of blocked projects, for processes that do not watch Projects. Writes are idempotent. */
public record JdbiProjectBlocks(LedgerDatabase database) {
  public void add(String projectId) {
    database.inOneStatement(
        handle ->
            handle.execute("insert ignore into project_block (project_id) values (?)", projectId));
  }

  public void remove(String projectId) {
    database.inOneStatement(
        handle -> handle.execute("delete from project_block where project_id = ?", projectId));
  }

  public boolean contains(String projectId) {
    return database.read(
        handle ->
            handle
                    .createQuery("select count(*) from project_block where project_id = :id")
                    .bind("id", projectId)
                    .mapTo(Integer.class)
                    .one()
                > 0);
  }

  public Set<String> all() {
    return database.read(
        handle ->
            handle.createQuery("select project_id from project_block").mapTo(String.class).set());
  }
}
