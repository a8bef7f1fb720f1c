package network.mandala.bridge.log;

import java.time.Instant;

/**
 * One log entry.
 *
 * @param message may have several lines
 */
public record LogLine(Instant at, String message) {}
