package network.mandala.ledger.grant;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.ledger.archive.ArchiveIndex;
import network.mandala.ledger.archive.JdbiArchives;
import network.mandala.ledger.archive.Row;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.database.LedgerUnavailable;
import org.jdbi.v3.core.Handle;

/**
 * Reads a project's granted balance: the stored one, and then all later entries, live or archived.
 * Whoever posts entries need not know about it. Not thread-safe.
 */
public final class JdbiGrantedBalance {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final TypeReference<Map<Long, Long>> BY_ENTRY = new TypeReference<>() {};
  private static final int ROWS_AT_ONCE = 1000;

  /** Fewer entries are read again faster than a row is written. */
  private static final int ENTRIES_WORTH_STORING = 100;

  private final String projectId;
  private GrantedBalance balance;
  private long entriesRead;

  private JdbiGrantedBalance(String projectId, GrantedBalance from) {
    this.projectId = projectId;
    balance = from;
  }

  /** Needs no lock and writes nothing. It may be long, so call it before the account is locked. */
  public static JdbiGrantedBalance load(Handle tx, String projectId) {
    var from = findStored(tx, projectId).orElse(GrantedBalance.START);
    return new JdbiGrantedBalance(projectId, from).catchUp(tx);
  }

  /** The current satoshis. Stores them if that shortens the next reading. */
  public static long loadAndStore(LedgerDatabase database, String projectId) {
    var loaded = database.read(handle -> load(handle, projectId));
    if (loaded.entriesRead >= ENTRIES_WORTH_STORING) {
      loaded.store(database);
    }
    return loaded.satoshis();
  }

  /**
   * Computes it from the first entry, and replaces a stored balance that gives another result.
   *
   * @return what was wrong
   */
  public static Optional<String> recompute(LedgerDatabase database, String projectId) {
    var computed = new JdbiGrantedBalance(projectId, GrantedBalance.START);
    var continued =
        database.readAtOneMoment(
            tx -> {
              computed.catchUp(tx);
              return load(tx, projectId);
            });
    if (continued.balance.equals(computed.balance)) {
      return Optional.empty();
    }
    computed.store(database);
    return Optional.of(
        "its stored granted balance differs from its entries: it gave %d sat, and they give %d sat. This audit replaces it if the ledger can be written: check the project's transfers and refunds"
            .formatted(continued.satoshis(), computed.satoshis()));
  }

  /** As of the last reading. What is held is part of it. */
  public long satoshis() {
    return balance.grantedSatoshis();
  }

  /** Reads the entries that were posted since. With the account locked, none is missing. */
  public JdbiGrantedBalance catchUp(Handle tx) {
    long archivedUpTo = 0;
    while (true) {
      var live = liveEntries(tx);
      // Entries only move to archives, so the page has no gap if no archive covers it afterward.
      var newest = JdbiArchives.newest(tx, projectId);
      if (newest.lastEntryId() > Math.max(archivedUpTo, balance.entryId())) {
        archives(tx).forEach(archive -> add(JdbiArchives.content(tx, archive).entries()));
        archivedUpTo = newest.lastEntryId();
      } else {
        add(live);
        if (live.size() < ROWS_AT_ONCE) {
          return this;
        }
      }
    }
  }

  private void add(List<Row> entries) {
    for (var entry : entries) {
      if (entry.number("id") > balance.entryId()) {
        balance = balance.after(entry);
        entriesRead++;
      }
    }
  }

  /** A project's entries are written under its lock, so they commit in the order of their IDs. */
  private List<Row> liveEntries(Handle tx) {
    return tx.createQuery(
            """
            select id, idempotency_key, kind, tenant_funds, holds, node_wallet
            from entry force index (by_project)
            where project_id = :project and id > :after order by id limit :limit
            """)
        .bind("project", projectId)
        .bind("after", balance.entryId())
        .bind("limit", ROWS_AT_ONCE)
        .map(JdbiArchives::row)
        .list();
  }

  private List<ArchiveIndex> archives(Handle tx) {
    return JdbiArchives.find(
        tx,
        "project_id = :project and last_entry_id > :after and first_entry_id > 0 order by number",
        query -> query.bind("project", projectId).bind("after", balance.entryId()));
  }

  private static Optional<GrantedBalance> findStored(Handle tx, String projectId) {
    return JdbiArchives.ifMigrated(
            () ->
                tx.createQuery("select * from granted_balance where project_id = :project")
                    .bind("project", projectId)
                    .map((row, _) -> read(row))
                    .list())
        .stream()
        .findFirst();
  }

  private static GrantedBalance read(ResultSet row) throws SQLException {
    try {
      return new GrantedBalance(
          row.getLong("entry_id"),
          row.getLong("balance"),
          row.getLong("granted"),
          row.getLong("paid_in"),
          JSON.readValue(row.getString("booked_as_paid"), BY_ENTRY));
    } catch (JsonProcessingException e) {
      // The journal has everything that the row had.
      return GrantedBalance.START;
    }
  }

  private void store(LedgerDatabase database) {
    try {
      database.inOneStatement(handle -> JdbiArchives.ifMigrated(() -> List.of(upsert(handle))));
    } catch (LedgerUnavailable e) {
      // A ledger that is full or read-only only has more to read next time.
    }
  }

  private int upsert(Handle handle) {
    return handle
        .createUpdate(
            """
            insert into granted_balance (project_id, entry_id, balance, granted, paid_in, booked_as_paid)
            values (:project, :entry, :balance, :granted, :paidIn, :booked)
            on duplicate key update entry_id = :entry, balance = :balance, granted = :granted,
              paid_in = :paidIn, booked_as_paid = :booked
            """)
        .bind("project", projectId)
        .bind("entry", balance.entryId())
        .bind("balance", balance.balanceSatoshis())
        .bind("granted", balance.grantedSatoshis())
        .bind("paidIn", balance.paidInSatoshis())
        .bind("booked", JSON.valueToTree(balance.bookedAsPaid()).toString())
        .execute();
  }
}
