package network.mandala.cluster;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

/**
 * The text of a kubeconfig. The client's own reader first loads every Kubernetes type, in case an
 * extension is one. Nobody here reads extensions, and they are kept without their types.
 */
final class KubeconfigYaml {
  private static final KubernetesSerialization WITHOUT_TYPES =
      new KubernetesSerialization(new ObjectMapper(), /* searchClassloaders= */ false);

  private KubeconfigYaml() {}

  static Config read(String text) {
    return WITHOUT_TYPES.unmarshal(text, Config.class);
  }

  static String write(Config config) {
    return WITHOUT_TYPES.asYaml(config);
  }
}
