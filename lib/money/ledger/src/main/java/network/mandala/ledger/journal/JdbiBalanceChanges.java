package network.mandala.ledger.journal;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mandala.accounting.money.EntryKind;
import network.mandala.accounting.money.Satoshis;
import org.jdbi.v3.core.Handle;

/** Reads how a project's balance changed, entry by entry. */
public final class JdbiBalanceChanges {
  /** The key of a capture or a release has its hold's ID, or a negative number of a paid call. */
  private static final String SELECT =
      """
      select e.id, e.kind, e.balance_after, e.at,
        (select max(id) from entry where project_id = :project) as newest,
        (select coalesce(sum(amount), 0) from hold
          where project_id = :project and state = 'OPEN'
            and (payee_id is not null or idempotency_key like 'inference:%')) as held,
        e.tenant_funds + e.holds * case
          when e.holds = 0 or e.idempotency_key like 'capture:-%' then true
          when e.kind = 'HOLD' then e.idempotency_key like 'hold:call:%'
            or e.idempotency_key like 'hold:inference:%'
          else exists (select 1 from hold h
            where (h.payee_id is not null or h.idempotency_key like 'inference:%')
            and h.id = cast(substring_index(substring(e.idempotency_key, 9), ':', 1) as signed))
        end as moved
      from entry e force index (by_project)
      where e.project_id = :project and e.id > :after order by e.id limit :most
      """;

  private JdbiBalanceChanges() {}

  /**
   * Returns the changes that follow an entry, oldest first.
   *
   * @param balance what this method returned for that entry
   */
  public static List<BalanceChange> after(
      Handle tx, String projectId, long entryId, Satoshis balance, int most) {
    var changes = new ArrayList<BalanceChange>();
    tx.createQuery(SELECT)
        .bindMap(Map.of("project", projectId, "after", entryId, "most", most))
        .map(
            (row, _) -> change(row, changes.isEmpty() ? balance : changes.getLast().balanceAfter()))
        .forEach(changes::add);
    return changes;
  }

  /**
   * Money that is held for calls of agents and models counts as balance. The newest entry takes it
   * from the open holds, because a running sum misses entries that were archived, or read by an
   * earlier release.
   */
  private static BalanceChange change(ResultSet row, Satoshis before) throws SQLException {
    long spendable = row.getLong("balance_after");
    long balance =
        row.getLong("id") == row.getLong("newest")
            ? spendable + row.getLong("held")
            : Math.max(spendable, before.value() + row.getLong("moved"));
    return new BalanceChange(
        row.getLong("id"),
        EntryKind.valueOf(row.getString("kind")),
        new Satoshis(balance),
        row.getObject("at", LocalDateTime.class).toInstant(ZoneOffset.UTC));
  }
}
