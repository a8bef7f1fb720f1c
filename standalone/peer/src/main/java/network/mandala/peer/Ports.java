package network.mandala.peer;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.function.Function;
import java.util.stream.IntStream;
import network.mandala.terminal.Failure;

/** Chooses ports, so that several peers can start on one machine at the same time. */
final class Ports {
  private static final int FIRST_AUTOMATIC = 9000;
  private static final int LAST_AUTOMATIC = 9999;
  private static final int FIRST_METRICS = 9090;
  private static final int LAST_METRICS = 9189;

  /** Takes a port. */
  interface Binding<T> {
    T bind(int port) throws IOException;
  }

  private Ports() {}

  /** For other peers: 9000 to 9999 without the ports for metrics, then any. */
  static IntStream forPeers(InetAddress host) {
    // Trying a port costs a start of p2p, so those that are in use are skipped first.
    var free =
        IntStream.rangeClosed(FIRST_AUTOMATIC, LAST_AUTOMATIC)
            .filter(port -> (port < FIRST_METRICS || port > LAST_METRICS) && isFree(host, port));
    return IntStream.concat(free, IntStream.of(0));
  }

  static IntStream forMetrics() {
    return IntStream.concat(IntStream.rangeClosed(FIRST_METRICS, LAST_METRICS), IntStream.of(0));
  }

  /**
   * Binds the first of the ports that can be had.
   *
   * @param failure what to throw for the last port's error
   */
  static <T> T bindFirst(
      IntStream ports, Binding<T> binding, Function<IOException, Failure> failure) {
    for (var next = ports.iterator(); ; ) {
      try {
        return binding.bind(next.nextInt());
      } catch (IOException e) {
        if (!(e instanceof BindException) || !next.hasNext()) {
          throw failure.apply(e);
        }
      }
    }
  }

  private static boolean isFree(InetAddress host, int port) {
    try (var _ = new ServerSocket(port, 1, host)) {
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
