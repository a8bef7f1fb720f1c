package network.mandala.bridge.project;

import network.mandala.ledger.database.LedgerDatabase;

/** Finds what an unpaid project would lose if it were deleted. */
public record JdbiProjectHoldings(LedgerDatabase database) {
  /**
   * A payment counts in every state, because even a rejected one is credited if it is mined. An
   * address that somebody waited for lately may have a payment that nobody has seen yet.
   */
  private static final String ANY =
      """
      select exists (select 1 from entry where project_id = :id)
        or exists (select 1 from bridge_payment where project_id = :id)
        or exists (select 1 from deposit where project_id = :id)
        or exists (select 1 from deposit_sighting where noticed_by = :id)
        or exists (select 1 from deposit_address
          where project_id = :id and awaited_until > utc_timestamp() - interval 1 day)
        or exists (select 1 from bridge_invoice where project_id = :id and due_at is not null)
        or exists (select 1 from bridge_domain where project_id = :id)
        or exists (select 1 from bridge_service_link where project_id = :id)
      """;

  public boolean any(String projectId) {
    return database.read(
        handle -> handle.createQuery(ANY).bind("id", projectId).mapTo(boolean.class).one());
  }
}
