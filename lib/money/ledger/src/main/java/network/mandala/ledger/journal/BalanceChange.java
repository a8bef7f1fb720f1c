package network.mandala.ledger.journal;

import java.time.Instant;
import network.mandala.accounting.money.EntryKind;
import network.mandala.accounting.money.Satoshis;

/** What one entry of the journal did to the balance of a project. */
public record BalanceChange(long entryId, EntryKind kind, Satoshis balanceAfter, Instant at) {}
