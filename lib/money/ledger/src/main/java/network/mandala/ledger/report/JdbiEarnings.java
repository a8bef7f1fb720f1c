package network.mandala.ledger.report;

import java.time.Instant;
import java.time.ZoneOffset;
import network.mandala.accounting.money.Satoshis;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.project.DoctorProjects;

/**
 * Sums the provider's revenue in the journal, which has hosting, inference and calls alike. Of a
 * call of an agent, only the share counts.
 */
public record JdbiEarnings(LedgerDatabase database) {
  /** From a midnight (UTC) on, because archives keep daily totals. */
  public Satoshis since(Instant from) {
    // Entries have no index of time, but their IDs rise with it: only the period is scanned.
    return Satoshis.of(
        database.read(
            handle ->
                handle
                    .createQuery(
                        """
                        select (select coalesce(sum(charged), 0) from archived_entries where day >= :from and %1$s)
                          - (select coalesce(sum(satoshis - share), 0) from agent_call_day where side = 'PAID' and day >= :from and %1$s)
                          + coalesce(sum(provider_revenue), 0)
                        from entry where id > coalesce((select id from entry where at < :from order by id desc limit 1), 0)
                          and %1$s
                        """
                            .formatted(DoctorProjects.OTHERS))
                    .bind("from", from.atOffset(ZoneOffset.UTC).toLocalDateTime())
                    .mapTo(Long.class)
                    .one()));
  }
}
