package network.mandala.cli.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.Base64;
import java.util.Optional;
import network.mandala.crds.project.Namespaces;
import network.mandala.http.Json;
import network.mandala.registry.Credentials;
import network.mandala.registry.PushAccess;

/** Finds the credential that a project's pods pull images by. */
final class RegistryAccess {
  private static final String PULL_SECRET = "mandala-registry-pull";

  private RegistryAccess() {}

  /** Empty while the project has none. */
  static Optional<PushAccess> toImages(KubernetesClient client, String project) {
    var secrets = client.secrets().inNamespace(Namespaces.ofProject(project));
    var pull = secrets.withName(PULL_SECRET).get();
    var config = pull == null ? "" : pull.getData().getOrDefault(".dockerconfigjson", "");
    return Optional.ofNullable(secrets.withName(PushAccess.SECRET).get())
        .map(secret -> PushAccess.parse(secret.getData()))
        .map(
            access ->
                new PushAccess(
                    access.host(), access.transport(), credentials(config, access.host())));
  }

  /** Without one that can be read, the registry says what it misses. */
  private static Credentials credentials(String encodedConfig, String host) {
    try {
      var auths = Json.PLAIN.readTree(Base64.getDecoder().decode(encodedConfig)).path("auths");
      var pair =
          new String(Base64.getDecoder().decode(auths.path(host).path("auth").asText()), UTF_8)
              .split(":", 2);
      return pair.length == 2 ? new Credentials(pair[0], pair[1]) : Credentials.ANONYMOUS;
    } catch (IOException | IllegalArgumentException damaged) {
      return Credentials.ANONYMOUS;
    }
  }
}
