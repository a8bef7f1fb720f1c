package network.mandala.ledger.hold;

import java.time.Instant;
import network.mandala.accounting.money.Satoshis;

/**
 * Money that is reserved.
 *
 * @param amount how much was reserved
 * @param key the idempotency key of {@link Holds#reserve}
 * @param captured how much of it was spent
 * @param expiresAt when it is released automatically
 */
public record Hold(
    long id,
    String projectId,
    Satoshis amount,
    String key,
    HoldState state,
    Satoshis captured,
    Instant expiresAt) {}
