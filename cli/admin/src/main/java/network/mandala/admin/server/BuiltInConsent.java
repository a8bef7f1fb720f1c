package network.mandala.admin.server;

import java.util.function.UnaryOperator;
import network.mandala.terminal.Failure;

/** Keeps a person or a script from making a new server on the unsupported Kubernetes unawares. */
final class BuiltInConsent {
  /** Gives the consent in advance. */
  static final String OPTION = "--allow-unsupported-kubernetes";

  private BuiltInConsent() {}

  /**
   * @param user answers null if nobody is there
   */
  static void require(UnaryOperator<String> user) {
    var answer = user.apply("Install a Kubernetes that gets no security fixes? (yes or no): ");
    if (answer == null || !answer.strip().matches("(?i)y(es)?")) {
      throw new Failure(
          "nothing was changed: install K3s with 'curl -sfL https://get.k3s.io | sh -' and run this again, or add %s for the built-in Kubernetes"
              .formatted(OPTION));
    }
  }
}
