package network.mandala.mesh.agent;

import java.time.Instant;
import java.util.List;
import network.mandala.mesh.edge.Backend;

/**
 * How an app is doing on this machine.
 *
 * @param digest of the Plan in force
 * @param problem why its last instance failed; empty unless the state is FAILED
 * @param serving the instances that get requests, which may be of an earlier Plan
 */
public record AppStatus(
    String name,
    String digest,
    Instant plannedAt,
    State state,
    String problem,
    List<Serving> serving,
    Load load) {
  /** Of the Plan in force. */
  public enum State {
    STARTING,
    SERVING,
    FAILED
  }

  /** A process that gets requests. */
  public record Serving(Backend backend, String digest, long pid) {}
}
