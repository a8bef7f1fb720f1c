package network.mandala.tenant.api.view;

/**
 * A transfer between two projects, by their IDs.
 *
 * @param balanceSatoshis of the sender, right after it
 */
public record TransferView(String from, String to, long satoshis, long balanceSatoshis) {}
