package network.mandala.admin.rotation;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;

/** The wallet payments that the activator has stored and the ledger does not have yet. */
public final class WaitingPayments {
  private static final String NAME = "mandala-activator-payments";

  private WaitingPayments() {}

  /** Says how many wait and where. Empty if none does. */
  public static Optional<String> describe(KubernetesClient client, String namespace) {
    return Optional.ofNullable(client.configMaps().inNamespace(namespace).withName(NAME).get())
        .map(stored -> stored.getData().size())
        .filter(count -> count > 0)
        .map(count -> count + " wallet payment(s) wait, unverified, in ConfigMap " + NAME);
  }
}
