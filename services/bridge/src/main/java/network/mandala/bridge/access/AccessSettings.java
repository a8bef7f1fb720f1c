package network.mandala.bridge.access;

import java.nio.file.Path;
import network.mandala.runtime.config.ConfigReader;

/**
 * The listener for the access proxy.
 *
 * @param tokenFile null: there is no listener
 */
public record AccessSettings(int port, Path tokenFile) {
  /** From the section {@code access}. */
  public static AccessSettings read(ConfigReader in) {
    return new AccessSettings(
        in.intBetween("access.port", 0, 65535, 8087, "port for the access proxy"),
        in.pathOrNull(
            "access.tokenFile",
            "file with the secret that the access proxy sends; unset closes access.port"));
  }
}
