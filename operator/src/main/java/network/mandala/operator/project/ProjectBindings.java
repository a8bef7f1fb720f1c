package network.mandala.operator.project;

import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import java.util.ArrayList;
import java.util.List;
import network.mandala.crds.project.Namespaces;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.reconcile.Labels;

/**
 * The RoleBindings that give the bridge and the market access to a project's namespace. A
 * cluster-wide binding would grant too much.
 */
final class ProjectBindings {

  private static final String GROUP = "rbac.authorization.k8s.io";

  private ProjectBindings() {}

  static List<RoleBinding> desired(String project, OperatorConfig config) {
    var bindings = new ArrayList<RoleBinding>();
    if (config.bridge().enabled()) {
      bindings.add(binding(project, "mandala-bridge", config.bridge().namespace()));
    }
    if (config.market().projects().contains(project)) {
      bindings.add(binding(project, "mandala-market", config.market().namespace()));
    }
    return bindings;
  }

  /** The chart's ClusterRoles {@code <account>-tenant} are the only ones the operator may bind. */
  private static RoleBinding binding(String project, String account, String accountNamespace) {
    return new RoleBindingBuilder()
        .withNewMetadata()
        .withName(account)
        .withNamespace(Namespaces.ofProject(project))
        .withLabels(Labels.ofProject(project))
        .endMetadata()
        .withNewRoleRef(GROUP, "ClusterRole", account + "-tenant")
        .addNewSubject(null, "ServiceAccount", account, accountNamespace)
        .build();
  }
}
