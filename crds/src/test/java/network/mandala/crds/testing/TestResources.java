package network.mandala.crds.testing;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.Map;

/** Builds the plain Kubernetes objects that tests put on an API server. */
public final class TestResources {
  private TestResources() {}

  public static Namespace namespace(String name) {
    return new NamespaceBuilder().withNewMetadata().withName(name).endMetadata().build();
  }

  public static Secret secret(String namespace, String name, Map<String, String> text) {
    var metadata = new ObjectMetaBuilder().withNamespace(namespace).withName(name).build();
    return new SecretBuilder().withMetadata(metadata).withStringData(text).build();
  }

  public static ConfigMap configMap(String namespace, String name, Map<String, String> data) {
    var metadata = new ObjectMetaBuilder().withNamespace(namespace).withName(name).build();
    return new ConfigMapBuilder().withMetadata(metadata).withData(data).build();
  }
}
