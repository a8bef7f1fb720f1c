package network.mandala.gateway.relay;

import java.time.Duration;
import network.mandala.inference.relay.DiscoverySettings;

/**
 * Relay discovery and publication.
 *
 * @param discover whether to discover relays even if nothing is published
 * @param count how many relays to publish to
 */
public record RelaySettings(
    boolean discover, boolean publish, DiscoverySettings discovery, int count, Duration every) {}
