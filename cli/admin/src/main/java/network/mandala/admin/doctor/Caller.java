package network.mandala.admin.doctor;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import network.mandala.tenant.kubeconfig.LedgerAccess.Route;

/** Who runs the checks. */
sealed interface Caller {
  Route ledgerRoute();

  /** Of the projects. */
  List<OwnerReference> owners(KubernetesClient client);

  /** Gets a tenant's rights in the namespace of a project. */
  void enter(KubernetesClient client, String namespace);

  /** A provider with a kubeconfig. */
  record Provider() implements Caller {
    @Override
    public Route ledgerRoute() {
      return Route.PORT_FORWARD;
    }

    @Override
    public List<OwnerReference> owners(KubernetesClient client) {
      return List.of();
    }

    @Override
    public void enter(KubernetesClient client, String namespace) {}
  }

  /** The pod of {@code helm test}. */
  record HelmTest(String releaseNamespace) implements Caller {
    /** Of its ServiceAccount and its ClusterRole. */
    private static final String NAME = "mandala-doctor";

    @Override
    public Route ledgerRoute() {
      return Route.SERVICE;
    }

    /**
     * When Helm times out it deletes the role, so the pod cannot clean up. Kubernetes then does.
     */
    @Override
    public List<OwnerReference> owners(KubernetesClient client) {
      var role = client.rbac().clusterRoles().withName(NAME).require();
      return List.of(
          new OwnerReferenceBuilder()
              .withApiVersion(role.getApiVersion())
              .withKind(role.getKind())
              .withName(NAME)
              .withUid(role.getMetadata().getUid())
              .build());
    }

    @Override
    public void enter(KubernetesClient client, String namespace) {
      client
          .resource(
              new RoleBindingBuilder()
                  .withNewMetadata()
                  .withNamespace(namespace)
                  .withName(NAME)
                  .endMetadata()
                  .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", "mandala-tenant-edit")
                  .addNewSubject(null, "ServiceAccount", NAME, releaseNamespace)
                  .build())
          .create();
    }
  }
}
