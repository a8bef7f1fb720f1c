package network.mandala.ledger.apikey;

import java.security.SecureRandom;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.money.Satoshis;
import network.mandala.ledger.archive.JdbiArchives;
import network.mandala.ledger.database.LedgerDatabase;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.StatementContext;

/** {@link ApiKeys} in MySQL. */
public final class JdbiApiKeys implements ApiKeys {
  private static final int SECONDS = 60;
  private static final String COLUMNS =
      "k.*, p.name as project,"
          + " exists (select 1 from project_block b where b.project_id = k.project_id) as blocked";
  private static final String FROM =
      " from api_key k join project p on p.project_id = k.project_id";

  private final LedgerDatabase database;
  private final SecureRandom random;

  public JdbiApiKeys(LedgerDatabase database, SecureRandom random) {
    this.database = database;
    this.random = random;
  }

  @Override
  public NewApiKey create(String projectId, String name, KeyLimits limits, Instant expiresAt) {
    return create(
        ApiKeySecret.generate(random), projectId, name, limits, expiresAt, KeyOrigin.INSTALLATION);
  }

  @Override
  public NewApiKey create(
      ApiKeySecret secret,
      String projectId,
      String name,
      KeyLimits limits,
      Instant expiresAt,
      KeyOrigin origin) {
    return database.inTransaction(
        tx -> {
          var made = create(tx, secret, projectId, name, "", limits, origin.limit(expiresAt));
          if (origin.equals(KeyOrigin.INSTALLATION) || !hasOrigins(tx, made.key().id())) {
            return made;
          }
          tx.createUpdate(
                  "update api_key set created_by = :creator, parent = :parent, own_expires_at = :expiresAt where id = :id")
              .bind("creator", origin.createdBy())
              .bind("parent", origin.parent())
              .bind("expiresAt", expiresAt == null ? null : time(expiresAt))
              .bind("id", made.key().id())
              .execute();
          return new NewApiKey(byId(tx, made.key().id()).orElseThrow(), secret);
        });
  }

  /** A provider's new command line also works with a ledger that lacks these columns. */
  private static boolean hasOrigins(Handle tx, long id) {
    return tx.createQuery("select * from api_key where id = :id")
        .bind("id", id)
        .mapToMap()
        .one()
        .containsKey("parent");
  }

  /** MySQL assigns from left to right, so {@code parent} comes last. */
  @Override
  public void adopt(long id, String parent) {
    database.inOneStatement(
        handle ->
            handle
                .createUpdate(
                    """
                    update api_key set
                      expires_at = if(parent like 'token:%', own_expires_at, expires_at),
                      parent = :parent
                    where id = :id and revoked_at is null
                    """)
                .bind("parent", parent)
                .bind("id", id)
                .execute());
  }

  @Override
  public NewApiKey createForAgent(String projectId, String agent, KeyLimits limits) {
    return database.inTransaction(
        tx -> {
          revokeOfAgent(tx, projectId, agent);
          return create(
              tx, ApiKeySecret.generate(random), projectId, "agent " + agent, agent, limits, null);
        });
  }

  private NewApiKey create(
      Handle tx,
      ApiKeySecret secret,
      String projectId,
      String name,
      String agent,
      KeyLimits limits,
      Instant expiresAt) {
    long id =
        tx.createUpdate(
                "insert into api_key (project_id, hash, hint, name, agent, per_minute, budget,"
                    + " daily_budget, created_at, expires_at) values (:project, :hash, :hint,"
                    + " :name, :agent, :perMinute, :budget, :dailyBudget, utc_timestamp(6),"
                    + " :expiresAt)")
            .bind("project", projectId)
            .bind("hash", limits.paysCalls() ? secret.hashForCalls() : secret.hash())
            .bind("hint", secret.hint())
            .bind("name", name)
            .bind("agent", agent)
            .bind("perMinute", limits.perMinute())
            .bind("budget", limits.budget().value())
            .bind("dailyBudget", limits.dailyBudget().value())
            .bind("expiresAt", expiresAt == null ? null : time(expiresAt))
            .executeAndReturnGeneratedKeys("id")
            .mapTo(Long.class)
            .one();
    if (limits.paysCalls()) {
      tx.createUpdate("update api_key set max_price = :price, agents = :agents where id = :id")
          .bind("price", limits.maxPrice().value())
          .bind("agents", String.join(" ", limits.agents()))
          .bind("id", id)
          .execute();
    }
    return new NewApiKey(byId(tx, id).orElseThrow(), secret);
  }

  @Override
  public void limitAgent(String projectId, String agent, KeyLimits limits) {
    database.inOneStatement(
        handle ->
            handle
                .createUpdate(
                    "update api_key set per_minute = :perMinute, budget = :budget, daily_budget ="
                        + " :dailyBudget where project_id = :project and agent = :agent and"
                        + " revoked_at is null")
                .bind("project", projectId)
                .bind("agent", agent)
                .bind("perMinute", limits.perMinute())
                .bind("budget", limits.budget().value())
                .bind("dailyBudget", limits.dailyBudget().value())
                .execute());
  }

  @Override
  public Map<String, Map<String, AgentKey>> agentsWithKeys(Set<String> projectIds) {
    if (projectIds.isEmpty()) {
      return Map.of();
    }
    return database.read(
        handle ->
            handle
                .createQuery(
                    "select id, project_id, agent, daily_budget from api_key where project_id in (<projects>) and agent != '' and revoked_at is null")
                .bindList("projects", projectIds)
                .map(
                    (row, _) ->
                        Map.entry(
                            row.getString("project_id"),
                            Map.entry(
                                row.getString("agent"),
                                new AgentKey(
                                    row.getLong("id"), Satoshis.of(row.getLong("daily_budget"))))))
                .collect(
                    Collectors.groupingBy(
                        Map.Entry::getKey,
                        Collectors.toMap(
                            key -> key.getValue().getKey(),
                            key -> key.getValue().getValue(),
                            (one, other) -> one.id() > other.id() ? one : other))));
  }

  @Override
  public void revokeOfAgent(String projectId, String agent) {
    database.inOneStatement(handle -> revokeOfAgent(handle, projectId, agent));
  }

  private static int revokeOfAgent(Handle handle, String projectId, String agent) {
    return handle
        .createUpdate(
            "update api_key set revoked_at = utc_timestamp(6) where project_id = :project and agent"
                + " = :agent and revoked_at is null")
        .bind("project", projectId)
        .bind("agent", agent)
        .execute();
  }

  @Override
  public List<KeyUse> of(String projectId, YearMonth month) {
    return database.read(
        handle ->
            handle
                .createQuery(
                    "select "
                        + COLUMNS
                        + ", m.calls as month_calls, m.msat, m.last_at"
                        + FROM
                        + " left join api_key_month m on m.key_id = k.id and m.month = :month"
                        + " where k.project_id = :project order by k.id desc")
                .bind("month", month.toString())
                .bind("project", projectId)
                .map(
                    (row, context) ->
                        new KeyUse(
                            key(row, context),
                            row.getLong("month_calls"),
                            Millisatoshis.of(row.getLong("msat")),
                            time(row, "last_at")))
                .list());
  }

  @Override
  public Optional<ApiKey> revoke(long id) {
    return database.inTransaction(
        tx -> {
          tx.createUpdate(
                  "update api_key set revoked_at = utc_timestamp(6) where id = :id and revoked_at"
                      + " is null")
              .bind("id", id)
              .execute();
          return byId(tx, id);
        });
  }

  @Override
  public Optional<ApiKey> find(ApiKeySecret secret) {
    return database.read(
        handle ->
            handle
                .createQuery(
                    "select "
                        + COLUMNS
                        + ", coalesce(t.adopted_by, t.created_by) as token_parent,"
                        + " if(t.revoked, utc_timestamp(6), null) as token_revoked"
                        + FROM
                        + " left join bridge_token t on t.id ="
                        + " if(k.parent like 'token:%', cast(substring(k.parent, 7) as unsigned), null)"
                        + " where k.hash in (:hash, :forCalls) and p.closed_at is null")
                .bind("forCalls", secret.hashForCalls())
                .bind("hash", secret.hash())
                .map(JdbiApiKeys::key)
                .findOne());
  }

  /** MySQL assigns from left to right: {@code calls} still sees the minute that was. */
  @Override
  public boolean countCall(ApiKey key, Instant now) {
    if (key.limits().perMinute() == 0) {
      return true;
    }
    return database.inOneStatement(
        handle ->
            handle
                    .createUpdate(
                        "update api_key set calls = if(minute = :minute, calls + 1, 1), minute ="
                            + " :minute where id = :id and (minute <> :minute or calls < :most)")
                    .bind("minute", Math.floorDiv(now.getEpochSecond(), SECONDS))
                    .bind("id", key.id())
                    .bind("most", key.limits().perMinute())
                    .execute()
                == 1);
  }

  private static Optional<ApiKey> byId(Handle tx, long id) {
    return tx.createQuery("select " + COLUMNS + FROM + " where k.id = :id")
        .bind("id", id)
        .map(JdbiApiKeys::key)
        .findOne();
  }

  private static ApiKey key(ResultSet row, StatementContext context) throws SQLException {
    // By name, because a new command line also works with a ledger that lacks these columns.
    var newer = JdbiArchives.row(row, context).values();
    var agents = newer.getOrDefault("agents", "");
    var parent = newer.getOrDefault("parent", "");
    // A token's keys are marked as revoked only a moment after the token.
    boolean endedWithToken = newer.get("token_revoked") != null && time(row, "revoked_at") == null;
    return new ApiKey(
        row.getLong("id"),
        row.getString("project_id"),
        row.getString("project"),
        row.getString("hint"),
        row.getString("name"),
        row.getString("agent"),
        new KeyLimits(
            row.getInt("per_minute"),
            Satoshis.of(row.getLong("budget")),
            Satoshis.of(row.getLong("daily_budget")),
            Satoshis.of(Long.parseLong(newer.getOrDefault("max_price", "0"))),
            agents.isEmpty() ? List.of() : List.of(agents.split(" ", -1))),
        time(row, "created_at"),
        time(row, "expires_at"),
        time(row, endedWithToken ? "token_revoked" : "revoked_at"),
        row.getBoolean("blocked"),
        newer.getOrDefault("created_by", ""),
        parent,
        Objects.requireNonNullElse(newer.get("token_parent"), parent));
  }

  static LocalDateTime time(Instant at) {
    return at.atOffset(ZoneOffset.UTC).toLocalDateTime();
  }

  private static Instant time(ResultSet row, String column) throws SQLException {
    var at = row.getObject(column, LocalDateTime.class);
    return at == null ? null : at.toInstant(ZoneOffset.UTC);
  }
}
