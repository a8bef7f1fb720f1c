package network.mandala.kubernetes;

import java.util.Set;

/** What the kubelet says about pulling images. */
public final class ImagePulls {
  private static final Set<String> FAILURES =
      Set.of(
          "ErrImagePull",
          "ImagePullBackOff",
          "InvalidImageName",
          "ErrImageNeverPull",
          "ImageInspectError",
          "RegistryUnavailable",
          "SignatureValidationFailed");

  private ImagePulls() {}

  /**
   * @param waitingReason of a container; may be null
   */
  public static boolean hasFailed(String waitingReason) {
    return waitingReason != null && FAILURES.contains(waitingReason);
  }
}
