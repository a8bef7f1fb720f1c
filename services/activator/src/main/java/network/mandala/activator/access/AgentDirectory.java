package network.mandala.activator.access;

import java.net.InetAddress;
import java.util.Optional;

/** Finds the agent that a request is for. */
public interface AgentDirectory {

  /**
   * @param caller as the called program learns it
   */
  record InternalCall(CalledAgent agent, String caller) {}

  /**
   * Does not block.
   *
   * @param host in lowercase, without a port
   */
  Optional<CalledAgent> find(String host);

  /** An agent of the project whose pod has this address. May block. */
  Optional<InternalCall> resolve(InetAddress source, String hostHeader);
}
