package network.mandala.kubernetes.admission;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;

/** Recognizes a write that Mandala's admission webhook rejected. Retrying it does not help. */
public final class Rejection {
  private static final String PREFIX =
      "admission webhook \"validate.mandala.network\" denied the request: ";

  private Rejection() {}

  /** The webhook's message, which tenants may read; empty for any other failure. */
  public static Optional<String> messageOf(KubernetesClientException failure) {
    return Optional.ofNullable(failure.getStatus())
        .map(status -> status.getMessage())
        .filter(message -> message.startsWith(PREFIX))
        .map(message -> message.substring(PREFIX.length()));
  }
}
