package network.mandala.ledger;

/** Lets today's code fill the tables of the first version. */
public final class FirstSchema {
  private FirstSchema() {}

  /** Adds what that code reads and the first version lacks. */
  public static void extend(Ledger ledger) {
    execute(
        ledger, "alter table account add daily_limit bigint, add spent_on date, add spent bigint");
    execute(
        ledger,
        "create table price_rate (version bigint primary key, currency char(3), satoshis_per_unit bigint, configured_satoshis_per_unit bigint)");
  }

  /** Leaves exactly the first version, with its rows. */
  public static void revert(Ledger ledger) {
    execute(ledger, "alter table account drop daily_limit, drop spent_on, drop spent");
    execute(ledger, "drop table price_rate");
  }

  private static void execute(Ledger ledger, String sql) {
    ledger.database().read(handle -> handle.execute(sql));
  }
}
