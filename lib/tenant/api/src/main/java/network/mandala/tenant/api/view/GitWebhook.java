package network.mandala.tenant.api.view;

/**
 * @param path below the bridge's URL
 */
public record GitWebhook(String path, String secret) {}
