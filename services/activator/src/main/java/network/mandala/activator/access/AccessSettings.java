package network.mandala.activator.access;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings of the access proxy.
 *
 * @param host the address of both listeners
 * @param port for the ingress controller; 0 picks a free port
 * @param internalPort for the pods of tenants; 0 picks a free port
 * @param bridge null: there is none, and whatever needs a check gets 503
 * @param tokenFile with the secret that the bridge asks for; null as the bridge
 * @param mostRequests that are with agents at a time
 * @param longestWait for a pod
 * @param longestPaidAnswer from sending a paid or signed call until its answer
 * @param toDrain how long requests may take at shutdown
 */
public record AccessSettings(
    String host,
    int port,
    int internalPort,
    URI bridge,
    Path tokenFile,
    int mostRequests,
    Duration longestWait,
    Duration longestPaidAnswer,
    Duration toDrain) {

  private static final Duration TO_SETTLE = Duration.ofMinutes(1);

  /** A hold outlasts its call, unless the proxy dies. */
  long holdSeconds() {
    return longestWait.plus(longestPaidAnswer).plus(TO_SETTLE).toSeconds();
  }
}
