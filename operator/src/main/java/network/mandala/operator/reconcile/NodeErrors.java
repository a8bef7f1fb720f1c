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

  /** From another registry, these mean a private image or a mistyped address. */
  private static final List<String> OF_OWN_REGISTRY =
      List.of(
          // The kubelet gives up on the pull Secret after one second, and pulls without it.
          "failed to fetch anonymous token",
          // The kubelet has an outdated Secret, or the operator, which issues tokens, restarts.
          "failed to fetch oauth token",
          // CRI-O says this for missing or outdated credentials.
          "unable to retrieve auth token",
          // The registry restarts, or the provider has yet to give the node a way to it.
          "dial tcp",
          "TLS handshake timeout",
          "x509: certificate",
          "x509: cannot validate",
          "HTTP response to HTTPS");

  private NodeErrors() {}

  /**
   * @param message from the kubelet, never a program's output
   */
  static boolean isTransient(String message) {
    return MESSAGES.stream().anyMatch(message::contains);
  }

  /**
   * Before Kubernetes 1.32, the message of a back-off lacks its cause, and is not recognized.
   *
   * @param message of a failed pull, in which containerd quotes the image and CRI-O names its URL
   * @param host of the installation's registry, for which every tenant's pod has a pull Secret
   */
  static boolean isAccessFailure(String message, String host) {
    return (message.contains('"' + host + "/") || message.contains("docker://" + host + "/"))
        && OF_OWN_REGISTRY.stream().anyMatch(message::contains);
  }
}
