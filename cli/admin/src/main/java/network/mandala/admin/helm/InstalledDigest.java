package network.mandala.admin.helm;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Collections;
import java.util.Map;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.kubernetes.FieldManager;

/** The digest of what was installed last, to the end. While it matches, {@code up} skips Helm. */
public final class InstalledDigest {

  private InstalledDigest() {}

  /** Removes it, because the next installation's apply would conflict with another's value. */
  public static void clear(KubernetesClient client, String namespace) {
    FieldManager.CLI.merge(
        client.namespaces().withName(namespace),
        Map.of(
            "metadata",
            Map.of("annotations", Collections.singletonMap(ObjectAnnotations.INSTALLED, null))));
  }
}
