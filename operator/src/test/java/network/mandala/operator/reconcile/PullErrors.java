package network.mandala.operator.reconcile;

/** What containerd says when a pull fails. */
public final class PullErrors {
  private PullErrors() {}

  /** The kubelet has passed no credentials to a registry that requires them. */
  public static String anonymous(String image) {
    return "failed to pull and unpack image \"%s\": failed to resolve image: failed to authorize: failed to fetch anonymous token: unexpected status from GET request to https://auth.example.org/token: 401 Unauthorized"
        .formatted(image);
  }
}
