package network.mandala.activator.access;

import java.net.InetAddress;
import java.util.Optional;

/** Finds the agent that a request is for. */
public interface AgentDirectory {

  /**
   * @param caller as the called program learns it
   */
  record InternalCall(CalledAgent agent, String caller) {}

  /** No pod is known to have the source address, so the project of the call is unknown too. */
  final class UnknownCaller extends RuntimeException {}

  /**
   * Does not block.
   *
   * @param host in lowercase, without a port
   */
  Optional<CalledAgent> find(String host);

  /**
   * An agent of the project whose pod has this address. May block.
   *
   * @throws UnknownCaller if no such pod appears in time
   */
  Optional<InternalCall> resolve(InetAddress source, String hostHeader);
}
