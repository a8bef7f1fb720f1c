package network.mandala.network.testing;

import static network.mandala.network.interop.JsPeer.json;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import network.mandala.p2p.PeerId;

/** Messages as another implementation writes them, with the members that it must send. */
public final class Bodies {
  /** Not ASCII, and with characters that some encoders escape. */
  public static final String REGION = "Zürich <&> 東京";

  private Bodies() {}

  public static long now() {
    return Instant.now().getEpochSecond();
  }

  public static ObjectNode announce(PeerId peer) {
    return json(
        """
        {"manifest_id": "manifest-1", "version": "1.0.0", "manifest_hash": "%s",
         "capabilities": {"hostname": "js", "total_memory_gb": 16, "cpus": ["x"], "gpus": []},
         "payment_preferences": ["sat"], "timestamp": %d, "peer_id": "%s"}"""
            .formatted("0".repeat(64), now(), peer));
  }

  public static ObjectNode offer(String jobId) {
    return json("{\"model\": \"tiny\", \"reward\": 100, \"currency\": \"sat\"}")
        .put("job_id", jobId);
  }

  public static ObjectNode claim(String jobId, PeerId peer) {
    return json("{\"manifest_id\": \"manifest-1\"}")
        .put("job_id", jobId)
        .put("agent_peer_id", peer.text())
        .put("timestamp", now());
  }

  public static ObjectNode receipt(String jobId, String outputsHash) {
    return json("{\"receipt_id\": \"receipt-1\", \"latency_ms\": 100, \"energy_kwh_estimate\": 0.000001}")
        .put("job_id", jobId)
        .put("outputs_hash", outputsHash)
        .put("completed_at", now());
  }

  public static ObjectNode provider() {
    return json(
        """
        {"name": "js", "region": "%s", "models": [], "gpus": [], "free": {"jobs": 1},
         "uptime_seconds": 5, "timestamp": %d, "expires_at": %d}"""
            .formatted(REGION, now(), now() + 120));
  }
}
