package network.mandala.ledger.statement;

/**
 * The sum of some entries, in satoshis. Holds count as the tenant's, so reserving moves nothing.
 *
 * @param entries how many
 * @param charged the part of {@code removed} that became revenue
 * @param tenantFunds how the spendable balance changed
 */
public record Movement(long entries, long added, long removed, long charged, long tenantFunds) {
  public static final Movement NONE = new Movement(0, 0, 0, 0, 0);

  public Movement plus(Movement other) {
    return new Movement(
        entries + other.entries,
        added + other.added,
        removed + other.removed,
        charged + other.charged,
        tenantFunds + other.tenantFunds);
  }
}
