package network.mandala.wallet.lightning;

import java.time.Instant;

/**
 * A stored invoice.
 *
 * @param id the payment hash
 * @param paymentRequest in the format of BOLT11
 * @param satoshis of balance that the payment buys
 * @param btcSatoshis that the payer sends
 * @param paid whether it is paid and credited
 * @param overdue whether it expired so long ago that no payment can still be on its way
 */
public record TopUpInvoice(
    String id,
    String projectId,
    String paymentRequest,
    long satoshis,
    long btcSatoshis,
    Instant expiresAt,
    boolean paid,
    boolean overdue) {}
