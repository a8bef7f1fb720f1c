package network.mandala.ledger.archive;

import network.mandala.accounting.usage.Window;

/** A row of {@code charge}. Archives keep it as a line of its receipt. */
public record ArchivedCharge(
    long sequence, Window window, String item, long quantity, long millisatoshis) {}
