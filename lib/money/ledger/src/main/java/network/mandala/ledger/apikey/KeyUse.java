package network.mandala.ledger.apikey;

import java.time.Instant;
import network.mandala.accounting.money.Millisatoshis;

/**
 * A key, and what was done with it in a month.
 *
 * @param lastAt its last call in that month; null: there was none
 */
public record KeyUse(ApiKey key, long calls, Millisatoshis spent, Instant lastAt) {}
