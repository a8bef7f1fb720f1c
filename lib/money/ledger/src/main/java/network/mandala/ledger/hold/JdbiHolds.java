package network.mandala.ledger.hold;

import static network.mandala.ledger.account.Purpose.HOLDS;
import static network.mandala.ledger.account.Purpose.PROVIDER_REVENUE;
import static network.mandala.ledger.account.Purpose.TENANT_FUNDS;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mandala.accounting.cost.CostPart;
import network.mandala.accounting.money.EntryKind;
import network.mandala.accounting.money.Satoshis;
import network.mandala.ledger.account.Amounts;
import network.mandala.ledger.account.JdbiAccountRows;
import network.mandala.ledger.account.LockedAccount;
import network.mandala.ledger.cost.JdbiCostRows;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.journal.JdbiPostings;
import network.mandala.ledger.journal.KeyReused;
import network.mandala.ledger.journal.Posting;
import network.mandala.ledger.limit.JdbiSpendingLimits;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.StatementContext;
import org.jdbi.v3.core.statement.UnableToExecuteStatementException;

/** {@link Holds} in MySQL. */
public final class JdbiHolds implements Holds {
  private static final String ACTOR = "mandala";
  private static final int EXPIRE_AT_ONCE = 500;
  private static final String SELECT =
      "select id, project_id, amount, idempotency_key, state, captured, expires_at from hold";

  private final LedgerDatabase database;

  public JdbiHolds(LedgerDatabase database) {
    this.database = database;
  }

  @Override
  public Hold reserve(String projectId, Satoshis amount, String key, Instant expiresAt) {
    return database.inTransaction(tx -> reserveIn(tx, projectId, amount, key, expiresAt));
  }

  /** As {@link #reserve}, in a transaction that does other things too. */
  public static Hold reserveIn(
      Handle tx, String projectId, Satoshis amount, String key, Instant expiresAt) {
    if (amount.compareTo(Satoshis.ZERO) <= 0) {
      throw new IllegalArgumentException("a hold must be more than zero, was " + amount);
    }
    var account = JdbiAccountRows.lock(tx, projectId);
    var balance = account.balances().of(TENANT_FUNDS);
    if (balance.compareTo(amount) < 0) {
      return earlier(tx, projectId, amount, key)
          .orElseThrow(() -> new InsufficientFunds(projectId, amount, balance));
    }
    var limit = JdbiSpendingLimits.lock(tx, projectId);
    if (limit.leftSatoshis() < amount.value()) {
      return earlier(tx, projectId, amount, key)
          .orElseThrow(() -> new InsufficientFunds(amount, limit));
    }
    long id;
    try {
      id = insert(tx, projectId, amount, key, expiresAt);
    } catch (UnableToExecuteStatementException e) {
      if (e.getCause() instanceof SQLIntegrityConstraintViolationException) {
        // Keys rarely repeat, so checking first would waste a round trip.
        return earlier(tx, projectId, amount, key).orElseThrow(() -> e);
      }
      throw e;
    }
    JdbiPostings.postNew(
        tx,
        account,
        new Posting(
            "hold:" + key,
            EntryKind.HOLD,
            projectId,
            Amounts.move(amount, TENANT_FUNDS, HOLDS),
            "set aside",
            ACTOR));
    return new Hold(id, projectId, amount, key, HoldState.OPEN, Satoshis.ZERO, expiresAt);
  }

  private static long insert(
      Handle tx, String projectId, Satoshis amount, String key, Instant expiresAt) {
    return tx.createUpdate(
            "insert into hold (project_id, idempotency_key, amount, state, expires_at,"
                + " reserved_at) values (:project, :key, :amount, 'OPEN', :expiresAt,"
                + " utc_timestamp(6))")
        .bind("project", projectId)
        .bind("key", key)
        .bind("amount", amount.value())
        .bind("expiresAt", expiresAt)
        .executeAndReturnGeneratedKeys("id")
        .mapTo(Long.class)
        .one();
  }

  @Override
  public Hold capture(long holdId, Satoshis actual, String reason, String actor) {
    return database.inTransaction(tx -> captureIn(tx, holdId, actual, reason, actor, 0));
  }

  /**
   * As {@link #capture}, in a transaction that writes other things too: all of it happens, or
   * nothing.
   *
   * @param apiKeyId the key that paid, or 0
   */
  public static Hold captureIn(
      Handle tx, long holdId, Satoshis actual, String reason, String actor, long apiKeyId) {
    if (actual.isNegative()) {
      throw new IllegalArgumentException("a negative amount cannot be spent: " + actual);
    }
    var account = lockAccountOf(tx, holdId);
    var hold = get(tx, holdId);
    if (hold.state() == HoldState.CAPTURED && hold.captured().equals(actual)) {
      return hold;
    }
    if (hold.state() != HoldState.OPEN) {
      throw new HoldSettled(hold, "spent with " + actual);
    }
    if (actual.compareTo(hold.amount()) > 0) {
      throw new IllegalArgumentException(
          actual + " cannot be spent from hold " + holdId + ", which has " + hold.amount());
    }
    var lines =
        Amounts.move(actual, HOLDS, PROVIDER_REVENUE)
            .plus(Amounts.move(hold.amount().minus(actual), HOLDS, TENANT_FUNDS));
    var key = "capture:" + holdId;
    JdbiPostings.postNew(
        tx, account, new Posting(key, EntryKind.CAPTURE, hold.projectId(), lines, reason, actor));
    var part = hold.key().startsWith("inference:") ? CostPart.MODELS : CostPart.JOBS;
    JdbiCostRows.addCapture(tx, key, part, apiKeyId);
    return settle(tx, hold, HoldState.CAPTURED, actual);
  }

  @Override
  public Hold release(long holdId) {
    return database.inTransaction(
        tx -> {
          var account = lockAccountOf(tx, holdId);
          var hold = get(tx, holdId);
          return switch (hold.state()) {
            case RELEASED, EXPIRED -> hold;
            case CAPTURED -> throw new HoldSettled(hold, "released");
            case OPEN -> giveBack(tx, account, hold, HoldState.RELEASED, "not needed");
          };
        });
  }

  @Override
  public int expire(Instant now) {
    return expire(now, "");
  }

  /** As {@link #expire(Instant)}, for the holds whose keys begin like this. */
  public int expire(Instant now, String keyPrefix) {
    int expired = 0;
    var due = due(now, keyPrefix);
    while (!due.isEmpty()) {
      for (long holdId : due) {
        expired += expire(holdId) ? 1 : 0;
      }
      due = due(now, keyPrefix);
    }
    return expired;
  }

  @Override
  public Optional<Hold> byId(long holdId) {
    return database.read(handle -> find(handle, holdId));
  }

  @Override
  public Optional<Hold> byKey(String key) {
    return database.read(handle -> byKey(handle, key));
  }

  private static Optional<Hold> byKey(Handle handle, String key) {
    return handle
        .createQuery(SELECT + " where idempotency_key = :key")
        .bind("key", key)
        .map(JdbiHolds::hold)
        .findOne();
  }

  private List<Long> due(Instant now, String keyPrefix) {
    return database.read(
        handle ->
            handle
                .createQuery(
                    "select id from hold where state = 'OPEN' and expires_at <= :now and"
                        + " idempotency_key like :keys order by expires_at limit :limit")
                .bind("keys", keyPrefix + "%")
                .bind("now", now)
                .bind("limit", EXPIRE_AT_ONCE)
                .mapTo(Long.class)
                .list());
  }

  private boolean expire(long holdId) {
    return database.inTransaction(
        tx -> {
          var account = lockAccountOf(tx, holdId);
          var hold = get(tx, holdId);
          if (hold.state() != HoldState.OPEN) {
            return false;
          }
          giveBack(tx, account, hold, HoldState.EXPIRED, "its time was over");
          return true;
        });
  }

  private static Hold giveBack(
      Handle tx, LockedAccount account, Hold hold, HoldState state, String reason) {
    JdbiPostings.postNew(
        tx,
        account,
        new Posting(
            "release:" + hold.id(),
            EntryKind.RELEASE,
            hold.projectId(),
            Amounts.move(hold.amount(), HOLDS, TENANT_FUNDS),
            reason,
            ACTOR));
    return settle(tx, hold, state, Satoshis.ZERO);
  }

  private static Hold settle(Handle tx, Hold hold, HoldState state, Satoshis captured) {
    tx.createUpdate(
            "update hold set state = :state, captured = :captured, settled_at = utc_timestamp(6)"
                + " where id = :id")
        .bind("state", state.name())
        .bind("captured", captured.value())
        .bind("id", hold.id())
        .execute();
    return new Hold(
        hold.id(), hold.projectId(), hold.amount(), hold.key(), state, captured, hold.expiresAt());
  }

  private static LockedAccount lockAccountOf(Handle tx, long holdId) {
    return JdbiAccountRows.lockOfHold(tx, holdId).orElseThrow(() -> unknown(holdId));
  }

  private static IllegalArgumentException unknown(long holdId) {
    return new IllegalArgumentException("there is no hold " + holdId);
  }

  private static Optional<Hold> earlier(Handle tx, String projectId, Satoshis amount, String key) {
    return byKey(tx, key).map(earlier -> same(earlier, projectId, amount));
  }

  private static Hold same(Hold earlier, String projectId, Satoshis amount) {
    if (!earlier.projectId().equals(projectId) || !earlier.amount().equals(amount)) {
      throw new KeyReused(
          earlier.key(),
          "a hold of " + earlier.amount() + " for project " + earlier.projectId(),
          "a hold of " + amount + " for project " + projectId);
    }
    return earlier;
  }

  private static Hold get(Handle tx, long holdId) {
    return find(tx, holdId).orElseThrow(() -> unknown(holdId));
  }

  private static Optional<Hold> find(Handle tx, long holdId) {
    return tx.createQuery(SELECT + " where id = :id")
        .bind("id", holdId)
        .map(JdbiHolds::hold)
        .findOne();
  }

  private static Hold hold(ResultSet row, StatementContext context) throws SQLException {
    return new Hold(
        row.getLong("id"),
        row.getString("project_id"),
        Satoshis.of(row.getLong("amount")),
        row.getString("idempotency_key"),
        HoldState.valueOf(row.getString("state")),
        Satoshis.of(row.getLong("captured")),
        row.getTimestamp("expires_at").toInstant());
  }
}
