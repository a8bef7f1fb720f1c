package network.mandala.operator.reconcile;

import java.util.List;

/**
 * Recognizes errors of a node that the kubelet retries. It reports them under the same reasons as
 * mistakes in a pod, so only the message tells them apart.
 */
final class NodeErrors {
  private static final List<String> MESSAGES =
      List.of(
          // The kubelet gives the API server one second to return a Secret or ConfigMap.
          "failed to sync secret cache",
          "failed to sync configmap cache",
          // The kubelet has just started.
          "services have not yet been read",
          "\" not registered",
          // The node starts many pods at once.
          "pull QPS exceeded",
          // The registry is busy or restarts. A refused connection may be a mistyped address.
          "429 Too Many Requests",
          "502 Bad Gateway",
          "503 Service Unavailable",
          "504 Gateway Time",
          "connection reset by peer",
          "unexpected EOF",
          // The container runtime is slow or restarts.
          "context canceled",
          "context deadline exceeded",
          "failed to reserve container name",
          "rpc error: code = Unavailable");

  private NodeErrors() {}

  /**
   * @param message from the kubelet, never a program's output
   */
  static boolean isTransient(String message) {
    return MESSAGES.stream().anyMatch(message::contains);
  }
}
