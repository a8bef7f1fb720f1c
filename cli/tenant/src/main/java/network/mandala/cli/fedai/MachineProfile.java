package network.mandala.cli.fedai;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import network.mandala.http.Json;
import network.mandala.terminal.Failure;

/**
 * What a machine has, and the bands and limits that follow from it. Pure.
 *
 * @param latencyMs the best of the measured targets; negative if there is none
 */
record MachineProfile(
    int cores, long memoryBytes, long freeDiskBytes, boolean hasGpu, long latencyMs) {
  private static final long GIB = 1L << 30;
  private static final int CORES_PER_CALL = 2;
  private static final long BYTES_PER_CALL = 2 * GIB;

  /** Reads the output of {@code fedai profile}. */
  static MachineProfile parse(JsonNode json, Path file) {
    if (json.path("cores").asInt() < 1 || json.path("memoryBytes").asLong() < 1) {
      throw new Failure(file + " is not a profile: make one with fedai profile > " + file);
    }
    return new MachineProfile(
        json.path("cores").asInt(),
        json.path("memoryBytes").asLong(),
        json.path("freeDiskBytes").asLong(),
        json.path("gpu").asBoolean(),
        json.path("latencies")
            .valueStream()
            .map(entry -> entry.path("latencyMs"))
            .filter(JsonNode::isNumber)
            .mapToLong(JsonNode::asLong)
            .min()
            .orElse(-1));
  }

  ObjectNode bands() {
    return Json.object()
        .put("cpu", band(cores, 4, 16))
        .put("ram", band(memoryBytes, 8 * GIB, 32 * GIB))
        .put("disk", band(freeDiskBytes, 50 * GIB, 500 * GIB))
        .put("net", latencyMs < 0 ? "unknown" : band(-latencyMs, -150, -30))
        .put("gpu", hasGpu ? "present" : "none");
  }

  private static String band(long value, long mid, long high) {
    return value >= high ? "high" : value >= mid ? "mid" : "low";
  }

  /** A starting point: how many calls a model really bears depends on its size. */
  int concurrency() {
    return (int) Math.max(1, Math.min(cores / CORES_PER_CALL, memoryBytes / BYTES_PER_CALL));
  }
}
