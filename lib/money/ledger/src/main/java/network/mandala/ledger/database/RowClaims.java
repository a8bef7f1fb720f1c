package network.mandala.ledger.database;

import java.time.Duration;
import java.util.List;
import org.jdbi.v3.core.Handle;

/**
 * Lets one replica at a time work on a row. A claim expires, so the rows of a replica that crashed
 * are picked up again. All arguments are SQL constants, never input.
 *
 * @param table has the columns id and due_at
 * @param claimable the condition under which a row may be claimed
 * @param expiryColumn receives the time at which the claim expires
 * @param lasts longer than the work on one row
 */
public record RowClaims(String table, String claimable, String expiryColumn, Duration lasts) {
  /** For a table with the column leased_until. */
  public static RowClaims leasing(String table, Duration lasts) {
    return new RowClaims(
        table, "leased_until is null or leased_until <= utc_timestamp(6)", "leased_until", lasts);
  }

  /** Claims one row, due or not; false if it is not claimable. */
  public boolean take(Handle tx, long id) {
    return claim(tx, List.of(id)) == 1;
  }

  /** Claims due rows, the longest overdue first, and returns their IDs. */
  public List<Long> takeDue(Handle tx, int most) {
    var ids =
        tx.createQuery(
                """
                select id from <table> where due_at <= utc_timestamp(6) and (<claimable>)
                order by due_at limit :most for update skip locked
                """)
            .define("table", table)
            .define("claimable", claimable)
            .bind("most", most)
            .mapTo(Long.class)
            .list();
    if (!ids.isEmpty()) {
      claim(tx, ids);
    }
    return ids;
  }

  private int claim(Handle tx, List<Long> ids) {
    return tx.createUpdate(
            """
            update <table> set <expiry> = utc_timestamp(6) + interval :seconds second
            where id in (<ids>) and (<claimable>)
            """)
        .define("table", table)
        .define("expiry", expiryColumn)
        .define("claimable", claimable)
        .bind("seconds", lasts.toSeconds())
        .bindList("ids", ids)
        .execute();
  }
}
