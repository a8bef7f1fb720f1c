package network.mandala.bridge.upload;

import java.nio.file.Path;
import java.time.Duration;
import network.mandala.registry.artifact.Limits;

/**
 * Upload limits.
 *
 * @param folder a dedicated temporary directory, emptied at startup
 * @param mostBytes of one, packed
 * @param atOnce how many at the same time
 * @param time the longest for one
 * @param limits of what is in it
 */
public record UploadSettings(
    Path folder, long mostBytes, int atOnce, Duration time, Limits limits) {}
