package network.mandala.mesh.agent;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.mandala.mesh.message.Messages;
import network.mandala.terminal.Failure;

/** Hands out free ports, and none twice while its program has yet to listen. Thread-safe. */
final class Ports {
  private static final int ATTEMPTS = 1000;

  private final Set<Integer> taken = ConcurrentHashMap.newKeySet();

  /**
   * @param first where to begin; 0 takes any
   */
  int take(int first) {
    for (int attempt = 0; attempt < ATTEMPTS && first + attempt <= Messages.MAX_PORT; attempt++) {
      int candidate = first == 0 ? 0 : first + attempt;
      if (taken.contains(candidate)) {
        continue;
      }
      try (var probe = new ServerSocket(candidate)) {
        if (taken.add(probe.getLocalPort())) {
          return probe.getLocalPort();
        }
      } catch (IOException _) {
        // It is in use.
      }
    }
    throw new Failure("no port is free from " + first + " on: change the Plan's port");
  }

  void release(int port) {
    taken.remove(port);
  }
}
