package network.mandala.tenant.api.view;

/**
 * A Lightning invoice for a top-up.
 *
 * @param id the payment hash
 * @param paymentRequest BOLT11
 * @param satoshis that are credited: those asked for, rounded up to whole Bitcoin satoshis
 * @param btcSatoshis that the payer sends
 * @param expiresAt ISO 8601
 * @param paid and credited
 */
public record InvoiceView(
    String id,
    String paymentRequest,
    long satoshis,
    long btcSatoshis,
    String expiresAt,
    boolean paid) {}
