package network.mandala.gateway.infer;

/**
 * The single router of the first protocol generation.
 *
 * @param keyId empty accepts any
 * @param publicKey PEM or hex; empty if not configured
 */
public record LegacyRouter(String keyId, String publicKey) {}
