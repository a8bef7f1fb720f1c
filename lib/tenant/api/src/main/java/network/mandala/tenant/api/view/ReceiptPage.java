package network.mandala.tenant.api.view;

import java.util.List;

/**
 * Signed receipts in their order; none after the last.
 *
 * @param receipts canonical JSON
 * @param keys the provider's public keys, the current one first
 */
public record ReceiptPage(List<String> receipts, List<String> keys) {}
