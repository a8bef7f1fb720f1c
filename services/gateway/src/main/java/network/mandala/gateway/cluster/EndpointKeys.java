package network.mandala.gateway.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import network.mandala.crds.runner.RunnerLabels;
import network.mandala.inference.client.RunnerApiKey;

/** The API keys of external endpoints, which the operator copies into one Secret. */
final class EndpointKeys implements AutoCloseable {
  private final SharedIndexInformer<Secret> secret;

  EndpointKeys(KubernetesClient client, String namespace) {
    secret =
        client.secrets().inNamespace(namespace).withName(RunnerLabels.KEYS).runnableInformer(0);
    secret.exceptionHandler((started, problem) -> true);
  }

  void start(ResourceEventHandler<Secret> changed) {
    secret.addEventHandler(changed);
    secret.start();
  }

  Optional<RunnerApiKey> of(HasMetadata runner) {
    var entry =
        RunnerLabels.keyEntryOf(
            runner.getMetadata().getNamespace(), runner.getMetadata().getName());
    return secret.getIndexer().list().stream()
        .map(Secret::getData)
        .filter(data -> data != null && data.containsKey(entry))
        .map(
            data -> new String(Base64.getDecoder().decode(data.get(entry)), StandardCharsets.UTF_8))
        .map(RunnerApiKey::new)
        .findFirst();
  }

  boolean hasSynced() {
    return secret.hasSynced();
  }

  @Override
  public void close() {
    secret.close();
  }
}
