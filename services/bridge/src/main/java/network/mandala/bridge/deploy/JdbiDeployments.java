package network.mandala.bridge.deploy;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mandala.ledger.database.LedgerDatabase;
import org.jdbi.v3.core.statement.StatementContext;

/** Stores deployments in the ledger's database. */
public final class JdbiDeployments {
  private static final String COLUMNS =
      "select id, project_id, creator, created_at, expires_at, state, agent, content, spec"
          + " from bridge_deployment ";
  private static final int MOST = 1000;

  private final LedgerDatabase database;
  private final Clock clock;

  public JdbiDeployments(LedgerDatabase database, Clock clock) {
    this.database = database;
    this.clock = clock;
  }

  public void add(ReleaseRequest deployment) {
    database.inTransaction(
        tx ->
            tx.createUpdate(
                    """
                    insert ignore into bridge_deployment
                      (id, project_id, creator, created_at, expires_at, state)
                    values (:id, :project, :creator, :created, :expires, :state)
                    """)
                .bind("id", deployment.id())
                .bind("project", deployment.project())
                .bind("creator", deployment.creator())
                .bind("created", time(deployment.createdAt()))
                .bind("expires", time(deployment.expiresAt()))
                .bind("state", deployment.state().name())
                .execute());
  }

  public Optional<ReleaseRequest> find(String id) {
    return select("where id = :id", Map.of("id", id)).stream().findFirst();
  }

  /** Of a project, newest first; not more than a thousand. */
  public List<ReleaseRequest> of(String project) {
    return select(
        "where project_id = :project order by created_at desc, id limit " + MOST,
        Map.of("project", project));
  }

  /**
   * Accepts the first upload before the deadline.
   *
   * @return false if it is too late or not the first
   */
  public boolean accept(String id, RequestedAgent requested) {
    return accept(id, requested, DeploymentState.ACCEPTED);
  }

  boolean accept(String id, RequestedAgent requested, DeploymentState state) {
    return database.inTransaction(
        tx ->
            tx.createUpdate(
                        """
                        update bridge_deployment
                        set state = :state, accepted_at = utc_timestamp(6), agent = :agent,
                          content = :content, spec = :spec
                        where id = :id and state = 'OPEN' and expires_at > :now
                        """)
                    .bind("id", id)
                    .bind("agent", requested.agent())
                    .bind("content", requested.content())
                    .bind("spec", requested.json())
                    .bind("state", state.name())
                    .bind("now", time(clock.instant()))
                    .execute()
                == 1);
  }

  /** The most recently accepted deployment. */
  public Optional<ReleaseRequest> newestAccepted(String project, String agent) {
    return select(
            "where project_id = :project and agent = :agent"
                + " order by accepted_at desc, id desc limit 1",
            Map.of("project", project, "agent", agent))
        .stream()
        .findFirst();
  }

  /** The most recently accepted deployment. */
  public Optional<ReleaseRequest> newestAccepted(String project) {
    return select(
            "where project_id = :project and accepted_at is not null"
                + " order by accepted_at desc, id desc limit 1",
            Map.of("project", project))
        .stream()
        .findFirst();
  }

  /** Marks it as applied. */
  public void applied(String id) {
    move(id, DeploymentState.ACCEPTED, DeploymentState.APPLIED);
  }

  /** Marks it as pending again. */
  public void applyAgain(String id) {
    move(id, DeploymentState.APPLIED, DeploymentState.ACCEPTED);
  }

  private void move(String id, DeploymentState from, DeploymentState to) {
    database.inTransaction(
        tx ->
            tx.createUpdate(
                    "update bridge_deployment set state = :to where id = :id and state = :from")
                .bind("id", id)
                .bind("from", from.name())
                .bind("to", to.name())
                .execute());
  }

  /** Accepted, but not applied for at least this long. */
  public List<ReleaseRequest> unfinished(Duration age) {
    return select(
        "where state = 'ACCEPTED'"
            + " and accepted_at <= utc_timestamp(6) - interval :age microsecond"
            + " order by accepted_at, id limit "
            + MOST,
        Map.of("age", age.toNanos() / 1000));
  }

  /** Up to 1000 recently applied deployments whose log is not complete. */
  public List<ReleaseRequest> followed(Duration age) {
    return select(
        "where state = 'APPLIED'"
            + " and accepted_at > utc_timestamp(6) - interval :age microsecond"
            + " and not exists (select 1 from bridge_told t"
            + " where t.deployment_id = bridge_deployment.id and t.what = :end)"
            + " order by accepted_at, id limit "
            + MOST,
        Map.of("age", age.toNanos() / 1000, "end", DeploymentMessages.END));
  }

  /** The projects that have rows here. */
  public Set<String> projects() {
    return database.read(
        tx ->
            Set.copyOf(
                tx.createQuery("select distinct project_id from bridge_deployment")
                    .mapTo(String.class)
                    .list()));
  }

  /** Deletes the rows of a project. */
  public void forget(String project) {
    database.inTransaction(
        tx ->
            tx.createUpdate("delete from bridge_deployment where project_id = :project")
                .bind("project", project)
                .execute());
  }

  private List<ReleaseRequest> select(String condition, Map<String, ?> values) {
    return database.read(
        tx ->
            tx.createQuery(COLUMNS + condition).bindMap(values).map(JdbiDeployments::read).list());
  }

  private static ReleaseRequest read(ResultSet row, StatementContext context) throws SQLException {
    var agent = row.getString("agent");
    return new ReleaseRequest(
        row.getString("id"),
        row.getString("project_id"),
        row.getString("creator"),
        instant(row, "created_at"),
        instant(row, "expires_at"),
        DeploymentState.valueOf(row.getString("state")),
        agent == null
            ? null
            : RequestedAgent.parse(agent, row.getString("content"), row.getString("spec")));
  }

  private static Instant instant(ResultSet row, String column) throws SQLException {
    return row.getObject(column, LocalDateTime.class).toInstant(ZoneOffset.UTC);
  }

  private static LocalDateTime time(Instant instant) {
    return instant.atOffset(ZoneOffset.UTC).toLocalDateTime();
  }

  /** Whether a project has a deployment. */
  public boolean has(String project, String id) {
    return find(id).filter(found -> found.project().equals(project)).isPresent();
  }
}
