package network.mandala.ledger.limit;

import java.util.Map;
import java.util.stream.Collectors;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.project.UnknownProject;
import org.jdbi.v3.core.Handle;

/** {@link SpendingLimits} in MySQL. The trigger account_counts_spending keeps the day's sum. */
public final class JdbiSpendingLimits implements SpendingLimits {
  private final LedgerDatabase database;

  public JdbiSpendingLimits(LedgerDatabase database) {
    this.database = database;
  }

  @Override
  public SpendingLimit of(String projectId) {
    return database.inTransaction(tx -> lock(tx, projectId));
  }

  /** As {@link #of}, and locks the account until the caller's transaction ends. */
  public static SpendingLimit lock(Handle tx, String projectId) {
    return tx.createQuery(
            "select daily_limit, if(spent_on = utc_date(), spent, 0) as today, holds from account"
                + " where project_id = :project for update")
        .bind("project", projectId)
        .map(
            (row, context) ->
                new SpendingLimit(
                    row.getObject("daily_limit", Long.class),
                    row.getLong("today"),
                    row.getLong("holds")))
        .findOne()
        .orElseThrow(() -> new UnknownProject(projectId));
  }

  @Override
  public SpendingLimit set(String projectId, Long satoshisPerDay) {
    return database.inTransaction(
        tx -> {
          tx.createUpdate("update account set daily_limit = :limit where project_id = :project")
              .bind("limit", satoshisPerDay)
              .bind("project", projectId)
              .execute();
          return lock(tx, projectId);
        });
  }

  @Override
  public Map<String, Long> reached() {
    return database.read(
        handle ->
            handle
                .createQuery(
                    "select project_id, daily_limit from account where daily_limit is not null and"
                        + " spent_on = utc_date() and spent >= daily_limit")
                .map(
                    (row, context) ->
                        Map.entry(row.getString("project_id"), row.getLong("daily_limit")))
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue)));
  }
}
