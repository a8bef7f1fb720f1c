package network.mandala.ledger.call;

import java.util.Locale;
import org.jdbi.v3.core.Handle;

/** Opens a key's account with its first credit. Keys are free, so nothing earlier may. */
public final class JdbiKeyAccounts {
  private JdbiKeyAccounts() {}

  /** Changes nothing if it exists. */
  public static void open(Handle tx, KeyAccount account) {
    tx.createUpdate(
            """
            insert into project (project_id, name, namespace, display_name, network, alerts_at,
              contacts, registered_at, closed_at)
            values (:id, :name, '', 'Credit for calls', :network, '[]',
              '{"emails":[],"webhooks":[]}', utc_timestamp(6), utc_timestamp(6))
            on duplicate key update name = name
            """)
        .bind("id", account.id())
        .bind("name", account.name())
        .bind("network", account.network().name().toLowerCase(Locale.ROOT))
        .execute();
    tx.createUpdate(
            "insert into account (project_id, receipt_hash, changed_at) values (:id, repeat('0',"
                + " 64), utc_timestamp(6)) on duplicate key update holds = holds")
        .bind("id", account.id())
        .execute();
  }
}
