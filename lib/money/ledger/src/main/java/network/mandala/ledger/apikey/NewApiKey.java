package network.mandala.ledger.apikey;

/**
 * A key that was just made.
 *
 * @param secret available only now
 */
public record NewApiKey(ApiKey key, ApiKeySecret secret) {}
