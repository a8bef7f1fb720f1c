package network.mandala.gateway.heartbeat;

import java.net.URI;
import java.time.Duration;

/**
 * Where and how often to send heartbeats.
 *
 * @param router empty disables them
 * @param endpoint the URL at which the router reaches the gateway
 * @param latencyEstimateMs 0 to omit it
 */
public record HeartbeatSettings(
    URI router, URI endpoint, String region, Duration every, int latencyEstimateMs) {}
