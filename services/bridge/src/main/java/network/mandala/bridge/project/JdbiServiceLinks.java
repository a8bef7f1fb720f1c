package network.mandala.bridge.project;

import java.util.List;
import java.util.Set;
import network.mandala.ledger.database.LedgerDatabase;

/** Stores the links between a project's services. */
public final class JdbiServiceLinks {
  /** Of a project at most. */
  public static final int MOST = 100;

  private final LedgerDatabase database;

  public JdbiServiceLinks(LedgerDatabase database) {
    this.database = database;
  }

  /** In the order in which they were given; none: there are none. */
  public List<Link> of(String projectId) {
    return database.read(
        tx ->
            tx.createQuery(
                    """
                    select variable, url from bridge_service_link
                    where project_id = :project order by place
                    """)
                .bind("project", projectId)
                .map((row, context) -> new Link(row.getString("variable"), row.getString("url")))
                .list());
  }

  public void replace(String projectId, List<Link> links) {
    database.inTransaction(
        tx -> {
          tx.createUpdate("delete from bridge_service_link where project_id = :project")
              .bind("project", projectId)
              .execute();
          for (int place = 0; place < links.size(); place++) {
            tx.createUpdate(
                    """
                    insert into bridge_service_link (project_id, place, variable, url)
                    values (:project, :place, :variable, :url)
                    on duplicate key update variable = values(variable), url = values(url)
                    """)
                .bind("project", projectId)
                .bind("place", place)
                .bind("variable", links.get(place).envVar())
                .bind("url", links.get(place).url())
                .execute();
          }
          return links.size();
        });
  }

  /** Forgets those of a project that is gone. */
  public void forget(String projectId) {
    replace(projectId, List.of());
  }

  /** The projects that have rows here. */
  public Set<String> projects() {
    return database.read(
        tx ->
            Set.copyOf(
                tx.createQuery("select distinct project_id from bridge_service_link")
                    .mapTo(String.class)
                    .list()));
  }

  /**
   * The URL of another service, as a client recorded it.
   *
   * @param envVar name of the variable
   */
  public record Link(String envVar, String url) {}
}
