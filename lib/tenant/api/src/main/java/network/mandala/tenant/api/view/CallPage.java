package network.mandala.tenant.api.view;

import java.util.List;

/**
 * Paid calls, newest first; none after the oldest.
 *
 * @param keys the provider's public keys, the current one first
 */
public record CallPage(List<CallView> calls, List<String> keys) {}
