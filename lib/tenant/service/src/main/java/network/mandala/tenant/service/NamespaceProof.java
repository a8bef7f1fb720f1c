package network.mandala.tenant.service;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.authentication.SelfSubjectReview;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Namespaces;
import network.mandala.tenant.api.BearerToken;

/**
 * How a tenant with a kubeconfig signs in at the bridge: it creates a ConfigMap named after the
 * hash of a random token. Only who may edit the project can, so RBAC decides, and the bridge never
 * sees a cluster credential.
 */
public record NamespaceProof(KubernetesClient client, BearerToken token) implements AutoCloseable {
  private static final Duration LIFE = Duration.ofMinutes(2);

  /** Begins the names of the ConfigMaps, as the admission policy mandala-sign-in expects. */
  private static final String NAME_PREFIX = "mandala-sign-in-";

  /** That policy refuses any value but the user who writes it. */
  private static final String VERIFIED_USER = "verifiedUser";

  /** Older command lines write only this, with the kubeconfig's own name for its user. */
  private static final String USER = "user";

  /**
   * @param user as the kubeconfig calls it; counts only if the API server does not tell its own
   *     name for the user
   */
  public static NamespaceProof create(KubernetesClient client, String project, String user) {
    var proof = new NamespaceProof(client, BearerToken.generate(BearerToken.KUBERNETES, project));
    var maps = client.configMaps().inNamespace(Namespaces.ofProject(project));
    var data = new HashMap<>(Map.of(USER, user));
    Scope.unlessForbidden(() -> client.resource(new SelfSubjectReview()).create())
        .ifPresent(
            review -> data.put(VERIFIED_USER, review.getStatus().getUserInfo().getUsername()));
    var created =
        maps.resource(
                new ConfigMapBuilder()
                    .withNewMetadata()
                    .withName(proof.name())
                    .addToLabels(LabelKeys.SIGN_IN, "true")
                    // Nobody else may restore it.
                    .addToLabels("velero.io/exclude-from-backup", "true")
                    .endMetadata()
                    .withData(data)
                    .build())
            .create();
    // Left by commands that were killed.
    maps.withLabel(LabelKeys.SIGN_IN).list().getItems().stream()
        .filter(old -> !isValid(old, Instant.parse(created.getMetadata().getCreationTimestamp())))
        .forEach(old -> maps.resource(old).delete());
    return proof;
  }

  /**
   * The Kubernetes user that made it, or {@code unverified:} and the name that it gave. Empty if it
   * is missing or too old.
   */
  public Optional<String> verify(Instant now) {
    return Optional.ofNullable(resource().get())
        .filter(found -> isValid(found, now))
        .map(ConfigMap::getData)
        .map(data -> data.getOrDefault(VERIFIED_USER, "unverified:" + data.getOrDefault(USER, "")));
  }

  @Override
  public void close() {
    resource().delete();
  }

  private static boolean isValid(ConfigMap proof, Instant now) {
    return now.isBefore(Instant.parse(proof.getMetadata().getCreationTimestamp()).plus(LIFE));
  }

  private Resource<ConfigMap> resource() {
    return client.configMaps().inNamespace(Namespaces.ofProject(token.project())).withName(name());
  }

  private String name() {
    return NAME_PREFIX + HexFormat.of().formatHex(JdbiTokens.hash(token));
  }
}
