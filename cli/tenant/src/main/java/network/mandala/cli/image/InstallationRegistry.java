package network.mandala.cli.image;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import network.mandala.cluster.RegistryLogin;
import network.mandala.registry.Credentials;
import network.mandala.registry.PushAccess;
import network.mandala.registry.Transport;
import network.mandala.terminal.Failure;

/** Where the operator keeps sources and images, as its own configuration names it. */
public final class InstallationRegistry {
  /** What every project may pull, and the provider alone may push. */
  static final String REPOSITORIES = "mandala/";

  private static final String CONFIGURATION = "mandala-operator";

  private InstallationRegistry() {}

  /** To the shared repositories. */
  public static PushAccess access(KubernetesClient client, String namespace, Instant now) {
    var registry = operatorConfiguration(client, namespace).path("registry");
    return access(registry, RegistryAdministrator.login(client, namespace, now));
  }

  /** To the shared repositories, those of one project, and the list of all. */
  public static PushAccess accessTo(
      KubernetesClient client, String namespace, String project, Instant now) {
    var registry = operatorConfiguration(client, namespace).path("registry");
    return access(registry, RegistryAdministrator.loginTo(client, namespace, project, now));
  }

  public static JsonNode operatorConfiguration(KubernetesClient client, String namespace) {
    var found = client.configMaps().inNamespace(namespace).withName(CONFIGURATION).get();
    if (found == null) {
      throw new Failure(
          "there is no Mandala in namespace %s: --namespace says where it is".formatted(namespace));
    }
    return Serialization.unmarshal(found.getData().get("config.yaml"), JsonNode.class);
  }

  private static PushAccess access(JsonNode registry, RegistryLogin login) {
    return new PushAccess(
        registry.path("host").asText(),
        registry.path("insecure").asBoolean() ? Transport.PLAIN : Transport.TLS,
        new Credentials(login.username(), login.password()));
  }
}
