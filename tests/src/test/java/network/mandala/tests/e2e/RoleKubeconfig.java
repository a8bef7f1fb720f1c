package network.mandala.tests.e2e;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.mandala.crds.project.Namespaces;

/** Kubeconfigs of ServiceAccounts that have one of the chart's tenant roles in one project. */
final class RoleKubeconfig {
  private static final Map<String, Path> FILES = new ConcurrentHashMap<>();

  private RoleKubeconfig() {}

  /** The role is edit or view. */
  static Path of(String project, String role) {
    return FILES.computeIfAbsent(
        project + " " + role, _ -> create(Namespaces.ofProject(project), role));
  }

  static KubernetesClient client(String project, String role) {
    return new KubernetesClientBuilder()
        .withConfig(Config.fromKubeconfig(of(project, role).toFile()))
        .build();
  }

  private static Path create(String namespace, String role) {
    var admin = TestCluster.client();
    admin
        .resourceList(
            """
    apiVersion: v1
    kind: ServiceAccount
    metadata: {name: %1$s}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: %1$s}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: mandala-tenant-%1$s}
    subjects: [{kind: ServiceAccount, name: %1$s}]
    """
                .formatted(role))
        .inNamespace(namespace)
        .create();
    var token =
        admin
            .serviceAccounts()
            .inNamespace(namespace)
            .withName(role)
            .tokenRequest()
            .getStatus()
            .getToken();
    var config = admin.getConfiguration();
    var authority =
        config.getCaCertData() == null
            ? "certificate-authority: " + config.getCaCertFile()
            : "certificate-authority-data: " + config.getCaCertData();
    try {
      var file = Files.createTempFile("tenant", ".kubeconfig");
      file.toFile().deleteOnExit();
      return Files.writeString(
          file,
          """
    apiVersion: v1
    kind: Config
    current-context: tenant
    clusters: [{name: tenant, cluster: {server: "%s", %s}}]
    users: [{name: tenant, user: {token: "%s"}}]
    contexts: [{name: tenant, context: {cluster: tenant, user: tenant, namespace: %s}}]
    """
              .formatted(admin.getMasterUrl(), authority, token, namespace));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
