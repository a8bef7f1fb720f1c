package network.mandala.bridge.deploy;

import java.time.Instant;

/**
 * A deployment: permission for one upload, and its result.
 *
 * @param id 32 hexadecimal digits
 * @param creator identity key of who opened it
 * @param expiresAt until when an upload is taken
 * @param requested null until an upload is accepted
 */
public record ReleaseRequest(
    String id,
    String project,
    String creator,
    Instant createdAt,
    Instant expiresAt,
    DeploymentState state,
    RequestedAgent requested) {}
